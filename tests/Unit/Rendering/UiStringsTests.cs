using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Languages;
using Broadsheet.Web;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>Direction, dates and the words of the interface.</summary>
public sealed class UiStringsTests
{
    [Fact]
    public void A_translation_of_save_serves_forms_that_would_otherwise_be_English()
    {
        Assert.Equal("Cadw", Create("cy", new() { ["SAVE"] = "Cadw" }).SaveChanges);
        Assert.Equal("Iawn", Create("cy", new() { ["saveChanges"] = "Iawn", ["save"] = "Cadw" }).SaveChanges);
        Assert.Equal("Speichern", Create("de-AT", new() { ["save"] = "Später lesen" }).SaveChanges);
    }

    [Theory]
    [InlineData("fa", "rtl")]
    [InlineData("ar-EG", "rtl")]
    [InlineData("he", "rtl")]
    [InlineData("ur", "rtl")]
    [InlineData("ckb", "rtl")]
    [InlineData("uz-Arab", "rtl")]
    [InlineData("pa-Arab-PK", "rtl")]
    [InlineData("fa-Latn", "ltr")]
    [InlineData("ks-Deva", "ltr")]
    [InlineData("en", "ltr")]
    [InlineData("zh-Hant", "ltr")]
    [InlineData("ku", "ltr")]
    [InlineData("en-x-arab", "ltr")]
    [InlineData("", "ltr")]
    public void The_script_of_a_language_determines_the_text_direction(string language, string direction) =>
        Assert.Equal(direction, TextDirection.Direction(language));

    [Fact]
    public void Dates_use_the_calendar_and_digits_of_the_language()
    {
        var instant = new DateTimeOffset(2026, 3, 21, 1, 5, 0, TimeSpan.FromHours(3));
        Assert.Equal("20 March 2026", UiStrings.FindOrEnglish("en").FormatDay(instant));
        Assert.Equal("20 March 2026, 22:05 UTC", UiStrings.FindOrEnglish("en").FormatDayAndTime(instant));
        Assert.Equal("۲۹ اسفند ۱۴۰۴", UiStrings.FindOrEnglish("fa").FormatDay(instant));
        Assert.Equal("۱ فروردین ۱۴۰۵", UiStrings.FindOrEnglish("fa-IR").FormatDay(instant.AddDays(1)));
    }

    [Fact]
    public void A_sites_own_formats_come_before_those_of_its_region()
    {
        var day = new DateTimeOffset(2026, 8, 1, 12, 0, 0, TimeSpan.Zero);
        var site = new SiteOptions
        {
            InterfaceText =
            {
                ["ar"] = new() { ["digits"] = "٠١٢٣٤٥٦٧٨٩" },
                ["fr"] = new() { ["date"] = "{year}, le {day}/{month}" },
            },
        };

        Assert.Equal("١ غشت ٢٠٢٦", new UiStrings(site.GetReaderTexts("ar-MA")).FormatDay(day));
        Assert.Equal("2026, le 1/août", new UiStrings(site.GetReaderTexts("fr-CA")).FormatDay(day));
    }

    [Theory]
    [InlineData("moment", "{day} {month} {year} um {time}", "{date} um {time}")]
    [InlineData("moment", "{day}-{month}-{year} {time}", "")]
    [InlineData("date", "{year} {month} {day}", "")]
    [InlineData("months", "a,b,c,d,e,f,g,h,i,j,k,l", "")]
    public void The_script_gets_no_pattern_that_would_replace_a_sites_own_date(
        string key,
        string own,
        string pattern
    ) => Assert.Equal(pattern, Create("en", new() { [key] = own }).DateAndTime);

    [Theory]
    [InlineData("ar-MA", "ar-MA", "ar-MA", "20 غشت 2026")]
    [InlineData("ar-MA", "ar", "ar-MA", "20 غشت 2026")]
    [InlineData("en", "en-US", "en", "20 August 2026")]
    [InlineData("fr", "en-us", "en-US", "August 20, 2026")]
    public void An_article_gets_the_region_of_its_edition(string edition, string article, string tag, string date)
    {
        var strings = new PageContext(new SiteOptions { Language = edition }, []).FindStrings(article)!;

        Assert.Equal((tag, date), (strings.Language, strings.FormatDay(new(2026, 8, 20, 12, 0, 0, TimeSpan.Zero))));
    }

    [Fact]
    public void Lists_of_names_use_the_separators_of_the_language()
    {
        Assert.Equal(
            "A, B and C",
            UiStrings
                .FindOrEnglish("en")
                .JoinNames([SafeHtml.Format($"A"), SafeHtml.Format($"B"), SafeHtml.Format($"C")])
                .ToString()
        );
        Assert.Equal("A", UiStrings.FindOrEnglish("en").JoinNames([SafeHtml.Format($"A")]).ToString());
        Assert.Equal(
            "آ، ب و پ",
            UiStrings
                .FindOrEnglish("fa")
                .JoinNames([SafeHtml.Format($"آ"), SafeHtml.Format($"ب"), SafeHtml.Format($"پ")])
                .ToString()
        );
    }

    [Fact]
    public void Every_language_has_its_months_digits_and_calendar()
    {
        Assert.Contains("fa", UiStrings.Languages);
        foreach (var language in UiStrings.Languages)
        {
            var words = UiStrings.Find(language)!;
            Assert.Equal(12, words.Months.Distinct().Count());
            Assert.Equal(10, words.Digits.Distinct().Count());
            Assert.Contains(words.Calendar, new[] { "gregorian", "persian" });
        }
        Assert.Null(UiStrings.Find("tlh"));
        Assert.Equal("en", UiStrings.FindOrEnglish("tlh").Language);
    }

    [Fact]
    public void A_page_uses_the_articles_language_if_it_is_translated()
    {
        var frame = new PageContext(new SiteOptions(), []);
        var persian = PageLayout
            .Render(
                frame,
                ArticleView.Render(
                    frame,
                    ArticleSamples.Plain() with
                    {
                        Language = "fa",
                        Headline = "پل تازه",
                    },
                    RelatedContent.None
                )
            )
            .AsText();
        Assert.Contains("<html lang=\"fa\" dir=\"rtl\">", persian);
        Assert.Contains("نوشتهٔ", persian);
        var arabic = PageLayout
            .Render(
                frame,
                ArticleView.Render(
                    frame,
                    ArticleSamples.Plain() with
                    {
                        Language = "ur",
                        Headline = "پل",
                    },
                    RelatedContent.None
                )
            )
            .AsText();
        Assert.Contains("<html lang=\"en\" dir=\"ltr\">", arabic);
        Assert.Contains("<article class=\"story\" lang=\"ur\" dir=\"rtl\"", arabic);
        Assert.Contains("<div class=\"about\" lang=\"en\" dir=\"ltr\">\n<p class=\"byline\"><span>By ", arabic);
    }

    private static UiStrings Create(string language, Dictionary<string, string> own) =>
        new(new SiteOptions { InterfaceText = { [language] = own } }.GetReaderTexts(language));
}
