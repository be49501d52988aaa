using System.Globalization;
using Broadsheet.Formats.SavedText;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.SavedTextSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Pages saved as text, from many kinds of newspapers: what comes out, and what stays out.</summary>
public sealed class SavedTextReaderTests
{
    [Theory]
    [InlineData("News / Local\n\n" + Headline, "News|Local")]
    [InlineData("News   /   Local\n\n" + Headline, "News|Local")]
    [InlineData("Home › News › Local\n\n" + Headline, "News|Local")]
    [InlineData("Home > News > Local >\n\n" + Headline, "News|Local")]
    [InlineData("Home»News»Local\n\n" + Headline, "News|Local")]
    [InlineData("Home | News | Local\n\n" + Headline, "News|Local")]
    [InlineData("News/Real Estate\n\n" + Headline, "News|Real Estate")]
    [InlineData("News ›\n\n" + Headline, "News")]
    [InlineData("You are here: Home > News > Local\n\n" + Headline, "News|Local")]
    [InlineData("Startseite › Politik › Ausland\n\n" + Headline, "Politik|Ausland")]
    [InlineData("Accueil > Société\n\n" + Headline, "Société")]
    [InlineData("Главная / Новости / Город\n\n" + Headline, "Новости|Город")]
    [InlineData("Home\n›\nNews\n›\nLocal\n\n" + Headline, "News|Local")]
    [InlineData("Home /\nNews /\nLocal\n\n" + Headline, "News|Local")]
    [InlineData("Home › News › Local › Council votes to reopen the grain harbour\n\n" + Headline, "News|Local")]
    [InlineData(Headline + "\n\nNews › Local", "News|Local")]
    [InlineData(
        "Menu\nSearch\nSign in\n\nThe Lowmere Gazette\n\nNews › Local\n\n" + Headline + "\n\nBy Mara Velde\n3 May 2026",
        "News|Local"
    )]
    [InlineData("The Lowmere Gazette\n\n" + Headline, "")]
    [InlineData("Skip to main content\n\nHome News Sport Culture\n\n" + Headline, "")]
    [InlineData(Headline, "")]
    public void The_section_path_and_the_headline_are_found_in_every_layout(string top, string section)
    {
        var draft = ReadDraft(CreatePage(top));
        Assert.Equal(Headline, draft.Headline);
        Assert.Equal(section, string.Join('|', draft.Section));
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }

    [Theory]
    [InlineData("The harbour in March. (By Northlight)", "The harbour in March.", "Northlight")]
    [InlineData("The harbour in March. (Photo by AFP)", "The harbour in March.", "AFP")]
    [InlineData("The harbour in March. (Photo: Ilse Brandt/AFP)", "The harbour in March.", "Ilse Brandt/AFP")]
    [InlineData(
        "The harbour in March [File: Ilse Brandt/Northlight]",
        "The harbour in March",
        "Ilse Brandt/Northlight"
    )]
    [InlineData("The harbour in March. © Northlight", "The harbour in March.", "Northlight")]
    [InlineData("The harbour in March. Photo: Ilse Brandt", "The harbour in March.", "Ilse Brandt")]
    [InlineData(
        "The harbour in March. Photograph: Ilse Brandt/Northlight",
        "The harbour in March.",
        "Ilse Brandt/Northlight"
    )]
    [InlineData("The harbour in March | Photo credit: Ilse Brandt", "The harbour in March", "Ilse Brandt")]
    [InlineData(
        "The harbour in March. (Courtesy of the Lowmere Museum)",
        "The harbour in March.",
        "the Lowmere Museum"
    )]
    [InlineData("Der Hafen im März. Foto: Ilse Brandt/dpa", "Der Hafen im März.", "Ilse Brandt/dpa")]
    [InlineData("Der Hafen im März. (Bild: Imago)", "Der Hafen im März.", "Imago")]
    [InlineData("Le port en mars. Crédit photo : Ilse Brandt", "Le port en mars.", "Ilse Brandt")]
    [InlineData("نمایی از بندر در بهار (عکس: نورلایت)", "نمایی از بندر در بهار", "نورلایت")]
    [InlineData("Image caption, The harbour in March.", "The harbour in March.", null)]
    public void A_caption_is_split_from_its_credit(string line, string caption, string? credit)
    {
        foreach (
            var text in new[]
            {
                CreatePage(Headline + "\n\n" + line),
                CreatePage("News › Local\n\n" + Headline + "\n\nBy Mara Velde\n\n" + line),
            }
        )
        {
            var draft = ReadDraft(text);
            var picture = Assert.Single(draft.Pictures);
            Assert.Equal(caption, picture.Caption);
            Assert.Equal(credit, picture.Credit);
            Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
        }
    }

    [Theory]
    [InlineData("The quay is sound, says the Marine Works Office (MWO).")]
    [InlineData("She said that most of the grain reaches the town via Oster.")]
    [InlineData("The quay is closed until Sunday, the council said. Jonas Eick")]
    [InlineData("The quay is closed until Sunday, the council said. Reuters/AP")]
    [InlineData("The quay is closed until Sunday, the council said. © Northlight 2026")]
    [InlineData("Trade fell by a third in a year. (Source: Harbour Office)")]
    [InlineData("She held up a print (photo: her mother in 1984).")]
    [InlineData("The mayor, pictured on the quay on Monday, has resigned.")]
    [InlineData("The quay closed on 3 May 2026.")]
    [InlineData("3. Mai war der letzte Tag des Hafens.")]
    [InlineData("Copyright in the plans belongs to the guild, the court found.")]
    [InlineData("Terms were not disclosed. Northlight")]
    [InlineData("THEY NEVER CAME BACK.")]
    public void A_first_or_last_paragraph_that_resembles_a_caption_or_small_print_is_text(string paragraph)
    {
        var draft = ReadDraft(CreatePage($"{Headline}\n\n{paragraph}", paragraph));
        Assert.Equal(ToExpectedBody(paragraph, First, Second, Third, paragraph), draft.Body);
        Assert.Empty(draft.Pictures);
        Assert.Empty(draft.Changes);
    }

    [Theory]
    [InlineData("Grain Harbour Company")]
    [InlineData("Dividend 9.50 vs 7.50")]
    [InlineData("Oster/Lowmere")]
    [InlineData("Oster Grain, 70 years on")]
    [InlineData("Year ended 31 March 2026")]
    public void A_subhead_that_resembles_a_name_or_a_date_stays(string subhead) =>
        Assert.StartsWith($"<h2>{subhead}</h2>", ReadDraft(CreatePage($"{Headline}\n\n{subhead}")).Body);

    [Fact]
    public void A_paragraph_above_a_credit_line_is_text()
    {
        var draft = ReadDraft($"{Headline}\n\n{First}\n\nPhoto: Ilse Brandt\n\n{Second}");
        Assert.Equal(ToExpectedBody(First, Second), draft.Body);
        Assert.Equal(["Removed the line “Photo: Ilse Brandt”."], draft.Changes);
    }

    [Theory]
    [InlineData("Quay sold", "The council has completed its sale of the quay.")]
    [InlineData("Quay sold", "Council gets two million for its oldest building")]
    [InlineData("Police find new links between two gangs", First)]
    [InlineData("Council launches new website", First)]
    [InlineData("Harbour festival returns on 3 May 2026", First)]
    [InlineData("Copyright case goes to appeal", First)]
    [InlineData("Subscribe now, says guild", First)]
    [InlineData("Velde/Eick", First)]
    [InlineData("OIL/GAS TALKS END", "Both sides go home without a word")]
    [InlineData("HARBOUR GRAIN PRICES", "Wheat and barley as offered at the close")]
    public void The_first_line_is_the_headline_whatever_it_resembles(string headline, string next)
    {
        var draft = ReadDraft($"{headline}\n\n{next}\n\n{Second}\n\n{Third}");
        Assert.Equal(headline, draft.Headline);
        Assert.Contains(next, draft.Standfirst + draft.Body);
    }

    [Theory]
    [InlineData("EMBARGOED until 3 May 2036 10:00 UTC")]
    [InlineData("Embargoed until 10:00 GMT on 3 May 2036.")]
    [InlineData("For immediate release")]
    [InlineData("FOR IMMEDIATE RELEASE")]
    public void A_notice_above_the_headline_is_passed_on_and_is_not_the_headline(string notice)
    {
        var draft = ReadDraft(CreatePage($"{notice}\n\n{Headline}"));
        Assert.Equal((Headline, null), (draft.Headline, draft.FirstPublished));
        Assert.Equal([notice], draft.OtherTexts);
    }

    [Fact]
    public void A_text_with_the_headline_of_an_error_page_is_doubted()
    {
        Assert.Contains("Access denied", Assert.Single(ReadDraft(CreatePage("Access denied")).Doubts));
        Assert.Empty(ReadDraft(CreatePage("Access denied to harbour inspectors")).Doubts);
    }

    [Fact]
    public void Captions_between_paragraphs_become_pictures()
    {
        var draft = ReadDraft(
            $"{Headline}\n\nThe harbour in March. (Photo by AFP)\n\n{First}\n\nThe master at her desk. (Photo: Ilse Brandt)\n\n{Second}\n\n{Third}"
        );
        Assert.Equal(
            ["The harbour in March.", "The master at her desk."],
            draft.Pictures.Select(picture => picture.Caption)
        );
        Assert.Equal(["AFP", "Ilse Brandt"], draft.Pictures.Select(picture => picture.Credit));
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }

    [Theory]
    [InlineData("By Mara Velde", "Mara Velde", null, null)]
    [InlineData("BY MARA VELDE", "MARA VELDE", null, null)]
    [InlineData("By Mara Velde and Jonas Eick", "Mara Velde|Jonas Eick", null, null)]
    [InlineData("Mara Velde, Oster", "Mara Velde", "Oster", null)]
    [InlineData("By Mara Velde in Oster", "Mara Velde", "Oster", null)]
    [InlineData("By Mara Velde, Political Correspondent", "Mara Velde", null, null)]
    [InlineData("By Mara Velde | 3 May 2026 | 5 min read", "Mara Velde", null, "2026-05-03T00:00Z")]
    [InlineData("By Mara Velde, 3 May 2026 14:05 GMT", "Mara Velde", null, "2026-05-03T14:05Z")]
    [InlineData("Von Mara Velde", "Mara Velde", null, null)]
    [InlineData("Par Mara Velde et Jonas Eick", "Mara Velde|Jonas Eick", null, null)]
    [InlineData("Por Mara Velde", "Mara Velde", null, null)]
    [InlineData("نویسنده: مارا ولده", "مارا ولده", null, null)]
    [InlineData("Автор: Мара Вельде", "Мара Вельде", null, null)]
    [InlineData("作者：马拉", "马拉", null, null)]
    [InlineData("Mara Velde\nPublished: 3 May 2026 14:05 GMT", "Mara Velde", null, "2026-05-03T14:05Z")]
    [InlineData("Published: 3 May 2026 14:05 GMT", "", null, "2026-05-03T14:05Z")]
    [InlineData("Fri, 12 Apr 2024", "", null, "2024-04-12T00:00Z")]
    [InlineData("May 3, 2026, 2:05 PM EDT", "", null, "2026-05-03T18:05Z")]
    [InlineData("Veröffentlicht am 3. Mai 2026, 14:05 Uhr", "", null, "2026-05-03T14:05Z")]
    [InlineData("Publié le 3 mai 2026 à 14h05", "", null, "2026-05-03T14:05Z")]
    [InlineData("3 de mayo de 2026", "", null, "2026-05-03T00:00Z")]
    [InlineData("3 мая 2026, 14:05", "", null, "2026-05-03T14:05Z")]
    [InlineData("۱۳ اردیبهشت ۱۴۰۵", "", null, "2026-05-03T00:00Z")]
    [InlineData("2026年5月3日 14:05", "", null, "2026-05-03T14:05Z")]
    public void Bylines_and_dates_under_the_headline_are_read_and_kept_out_of_the_body(
        string lines,
        string names,
        string? dateline,
        string? published
    )
    {
        var draft = ReadDraft(CreatePage("News › Local\n\n" + Headline + "\n\n" + lines));
        Assert.Equal(Headline, draft.Headline);
        Assert.Equal(names, string.Join('|', draft.Bylines));
        Assert.Equal(dateline, draft.Dateline);
        Assert.Equal(
            published is null ? null : DateTimeOffset.Parse(published, CultureInfo.InvariantCulture),
            draft.FirstPublished
        );
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }

    [Fact]
    public void The_standfirst_and_the_update_time_are_read_from_the_top_of_the_page()
    {
        var draft = ReadDraft(
            CreatePage(
                $"{Headline}\n\nAfter forty years the last ship will not have been the last.\n\nBy Mara Velde\n\nPublished 3 May 2026\nUpdated 4 May 2026 08:30 UTC\n\n5 min read\n\nShare\n\nTweet"
            )
        );
        Assert.Equal("After forty years the last ship will not have been the last.", draft.Standfirst);
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 0, 0, 0, TimeSpan.Zero), draft.FirstPublished);
        Assert.Equal(new DateTimeOffset(2026, 5, 4, 8, 30, 0, TimeSpan.Zero), draft.Updated);
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }

    [Fact]
    public void The_source_name_is_read_from_the_small_print()
    {
        Assert.Equal(
            "The Lowmere Gazette",
            ReadDraft(
                CreatePage(Headline, "The Lowmere Gazette’s website can also be accessed at:\n\na.example")
            ).SourceName
        );
        Assert.Null(ReadDraft(CreatePage(Headline, "Our website can also be accessed at:\n\na.example")).SourceName);
        var draft = ReadDraft(CreatePage(Headline, "© 2026 Lowmere Gazette. All rights reserved."));
        Assert.Equal("Lowmere Gazette", draft.SourceName);
        Assert.Equal("© 2026 Lowmere Gazette. All rights reserved.", draft.Rights);
    }

    [Fact]
    public void Hard_wrapped_paragraphs_are_joined_again()
    {
        const string Wrapped = """
            Home > News > Local

            Council votes to reopen the grain harbour

            By Mara Velde

            The council of Lowmere voted on Tuesday to reopen the old grain harbour,
            which has been closed since the flood of 1984.

            “We had to learn to wait,” said the harbour master, Oda Finnmark, after
            the vote in the town hall.

            Work will begin in autumn and is expected to cost nine million crowns, a
            third of which the province will pay.

            Share
            Tweet
            """;
        foreach (var text in new[] { Wrapped, Wrapped.Replace("\n", "\r\n"), "\uFEFF" + Wrapped })
        {
            var draft = ReadDraft(text);
            Assert.Equal(Headline, draft.Headline);
            Assert.Equal(["Mara Velde"], draft.Bylines);
            Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
        }
    }

    [Fact]
    public void Lines_without_blank_lines_between_them_are_paragraphs()
    {
        var draft = ReadDraft(
            $"News / Local\n{Headline}\nThe harbour in March. (By Northlight)\n{First}\n{Second}\n{Third}\nSHARE"
        );
        Assert.Equal((Headline, "Northlight"), (draft.Headline, draft.Pictures[0].Credit));
        Assert.Equal(ToExpectedBody(First, Second, Third), draft.Body);
    }

    [Fact]
    public void Subheads_and_lists_in_the_body_are_kept()
    {
        var draft = ReadDraft(
            $"{Headline}\n\n{First}\n\nWhat happens next\n\n{Second}\n\nThe council wants three things:\n\n• a new quay\n• a crane\n• peace\n\n{Third}"
        );
        Assert.Equal(
            $"{ToExpectedBody(First)}\n<h2>What happens next</h2>\n{ToExpectedBody(Second, "The council wants three things:")}\n<ul><li>a new quay</li><li>a crane</li><li>peace</li></ul>\n{ToExpectedBody(Third)}",
            draft.Body
        );
    }

    [Fact]
    public void Typography_is_kept_and_markup_is_escaped()
    {
        const string Paragraph =
            "Il a dit\u00A0: «\u00A0C’est <b>fini</b> & bien fini\u00A0», puis — d’un trait — il est parti\u2026";
        Assert.Contains(
            "<p>Il a dit\u00A0: «\u00A0C’est &lt;b&gt;fini&lt;/b&gt; &amp; bien fini\u00A0», puis — d’un trait — il est parti\u2026</p>",
            ReadDraft($"{Headline}\n\n\u00A0{Paragraph} \u200B\n\n{First}").Body
        );
    }

    [Fact]
    public void Persian_text_keeps_its_zero_width_non_joiners()
    {
        var draft = ReadDraft(
            "خانه / ایران / جامعه\n\nپل تازه بر رود گشوده شد\n\nنمایی از پل تازه در بهار. (عکس: نورلایت)\n\nپل تازه‌ای روز سه‌شنبه با حضور مردم شهر بر رود گشوده شد و رفت‌وآمد از سر گرفته شد.\n\nشهردار گفت که این پل سال‌ها در برنامه بوده است.\n\nوب‌سایت ما از این نشانی‌های جایگزین نیز در دسترس است:\n\nnews.example\n\nاشتراک‌گذاری"
        );
        Assert.Equal(["ایران", "جامعه"], draft.Section);
        Assert.Equal(
            ("پل تازه بر رود گشوده شد", "fa", "نورلایت"),
            (draft.Headline, draft.Language, draft.Pictures[0].Credit)
        );
        Assert.Contains("تازه‌ای روز سه‌شنبه", draft.Body);
        Assert.EndsWith("برنامه بوده است.</p>", draft.Body);
        Assert.Equal(["https://news.example"], draft.AlternateAddresses);
    }

    [Fact]
    public void A_headline_that_is_a_question_or_ends_with_a_stop_is_found()
    {
        Assert.Equal(
            "Can the council reopen the grain harbour?",
            ReadDraft(CreatePage("News › Local\n\nCan the council reopen the grain harbour?")).Headline
        );
        Assert.Equal(
            "The harbour opens again.",
            ReadDraft(CreatePage("News › Local\n\nThe harbour opens again.")).Headline
        );
        Assert.Equal("Rain", ReadDraft(CreatePage("News › Weather\n\nRain")).Headline);
    }

    [Fact]
    public void The_site_name_is_cut_from_the_page_title()
    {
        Assert.Equal(Headline, ReadDraft(CreatePage(Headline + " | Lowmere Gazette")).Headline);
        Assert.Equal(
            Headline,
            ReadDraft(CreatePage(Headline + " - Lowmere Gazette\n\nNews › Local\n\n" + Headline)).Headline
        );
    }

    [Theory]
    [InlineData("", "empty")]
    [InlineData(" \n\t\r\n ", "empty")]
    [InlineData("\0\u0001\u0002PNG\u0003\0\0\0", "not text")]
    [InlineData("\uFFFD\uFFFD\uFFFDxx\uFFFD\uFFFD\uFFFD\uFFFD\uFFFDx\uFFFD\uFFFD", "not text")]
    [InlineData("Only a headline stands here", "body")]
    [InlineData("SHARE\n\nTweet", "headline")]
    public void A_text_that_is_no_article_page_is_refused_with_a_reason(string text, string word)
    {
        var result = SavedTextReader.Read(text);
        Assert.False(result.Ok);
        Assert.Contains(word, result.Problem.Detail);
    }

    [Fact]
    public void The_first_paragraph_of_a_press_release_has_its_place_and_date()
    {
        var draft = WireSample.ReadSingle(
            """
            Harbour opens new pier for ferries

            OSTER, 3 May 2026 - The harbour of Oster opens its new pier for ferries on Sunday, the council said.

            The pier cost nine million crowns and took three years to build, the harbour master said.
            """
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 0, 0, 0, TimeSpan.Zero), draft.FirstPublished);
        Assert.Contains("opens its new pier for ferries on Sunday", draft.Body);
    }
}
