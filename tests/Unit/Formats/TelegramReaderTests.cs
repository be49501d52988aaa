using Broadsheet.Formats.Agency;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>IPTC 7901 and ANPA 1312, with and without their control characters.</summary>
public sealed class TelegramReaderTests
{
    private const string German =
        "\u0001bdt0123 3 pl 85  dpa 0456\r\n\r\nVerkehr/Brücken/\r\n"
        + "\u0002(Zusammenfassung 1200 - neu: Zitat)\r\nBrücke in Oster nach drei Jahren\r\nwieder offen =\r\nVon Mara Velde, dpa =\r\n\r\n"
        + "Oster (dpa) - Die Brücke ist offen. Autos fahren seit\r\nSonntag wieder über den Fluss.\r\n\r\nDie Stadt feierte bis in die Nacht.\r\n\r\n"
        + "# Notizblock\r\n\r\n## Kontakte der Redaktion\r\n- Autorin: Mara Velde, +49 30 000000, <velde@wire.example>\r\ndpa mv yyzz n1 ko\r\n\u0003031405 Mai 26\r\n\u0004";

    private const string American =
        "\u0016\u0016\u0001a0456----\r\nr a bc-bridge-opening 05-03 0120\r\n\u0002BC-Bridge Opening,0110\r\n^Bridge opens in Oster<\r\n^Eds: Adds quote.<\r\n^By MARA VELDE=\r\n^Associated Press Writer=\r\n"
        + "   OSTER, Ohio (AP) _ The bridge is open, the mayor said.\r\n   ``It took long,'' she added.\r\n\u0003AP-NY-05-03-26 1405EDT\r\n\u0004";

    [Fact]
    public void An_IPTC_7901_message_becomes_an_article_without_its_header_and_notes()
    {
        var draft = WireSample.ReadSingle(German);
        Assert.Equal(
            ("Brücke in Oster nach drei Jahren wieder offen", "Mara Velde", 3, "dpa"),
            (draft.Headline, Assert.Single(draft.Bylines), draft.Urgency, draft.SourceName)
        );
        Assert.Equal(
            "<p>Oster (dpa) - Die Brücke ist offen. Autos fahren seit Sonntag wieder über den Fluss.</p>\n"
                + "<p>Die Stadt feierte bis in die Nacht.</p>",
            draft.Body
        );
        // The time has no zone, so it is that of the agency: summer time in Germany.
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 12, 5, 0, TimeSpan.Zero), draft.FirstPublished);
    }

    [Fact]
    public void An_ANPA_1312_message_becomes_an_article_with_typeset_quotes()
    {
        var draft = WireSample.ReadSingle(American);
        Assert.Equal(
            ("Bridge opens in Oster", "Mara Velde", "AP"),
            (draft.Headline, Assert.Single(draft.Bylines), draft.SourceName)
        );
        Assert.Equal(
            "<p>OSTER, Ohio (AP) — The bridge is open, the mayor said.</p>\n<p>“It took long,” she added.</p>",
            draft.Body
        );
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 18, 5, 0, TimeSpan.Zero), draft.FirstPublished);
    }

    [Fact]
    public void Messages_without_control_characters_are_recognised_by_their_header()
    {
        var plain =
            "AFP0345 4 i 0089 FRA /AFP-XX12\nFrance-pont/\nLe pont d'Oster rouvre =\n\n   OSTER, 3 mai 2026 (AFP) - Le pont est ouvert.\n\n   Les voitures passent.\n\nmv/ko\n";
        var draft = WireSample.ReadSingle(plain, "text/plain");
        Assert.Equal(("Le pont d'Oster rouvre", "AFP"), (draft.Headline, draft.SourceName));
        Assert.DoesNotContain("mv/ko", draft.Body);
        Assert.DoesNotContain("AFP0345", draft.Body);
    }

    [Fact]
    public void The_lines_that_open_and_close_a_transmission_are_no_text()
    {
        var draft = WireSample.ReadSingle(
            "ZCZC\nabc0123 4 pol 210\r\nbc-harbour-vote\n\nCouncil votes to reopen harbour\n   By Mara Velde\n\n"
                + "   LOWMERE, May 3 (PAP) - The council voted on Tuesday.\n   Work will begin soon.\n   nl/mv\n"
                + "031200 GMT may 26\nNNNN\n",
            "text/plain"
        );
        Assert.Equal(("Council votes to reopen harbour", "Mara Velde"), (draft.Headline, Assert.Single(draft.Bylines)));
        Assert.EndsWith("<p>Work will begin soon.</p>", draft.Body, StringComparison.Ordinal);
        Assert.Equal(new DateTimeOffset(2026, 5, 3, 12, 0, 0, TimeSpan.Zero), draft.FirstPublished);
    }

    [Theory]
    // The headline goes on over two lines; what stands round it does not belong to it.
    [InlineData(
        "eca0123 3 i 380  dpa 0045\n\nNorland/ferries/\nREFILE\n1ST LEAD\nNorland taxes its ferries and\nits bridges\n"
            + "By Ida Marsh, The Lowmere Tribune =\n\nLowmere (dpa) - Norland will tax ferries.\n\nSkippers protest.\n\n"
            + "# Notebook\n\n## Note to editors\n- adds tax\n\n212322 GMT Apr 26\n",
        "Ida Marsh"
    )]
    [InlineData(
        "eca0124 3 i 380  dpa 0045\n\nNorland/ferries/\nNorland taxes its ferries and\nits bridges\nBy dpa correspondents =\n\n"
            + "Lowmere (dpa) - Norland will tax ferries.\n\nSkippers protest.\n",
        null
    )]
    [InlineData(
        "ZCZC AAP\n%MNETALL MFI\n$J\n:\n:Office of Ferries\n*X\nNorland taxes its ferries and its bridges\n\n"
            + "Lowmere (dpa) - Norland will tax ferries.\n\nSkippers protest.\n\nNNNN\n",
        null
    )]
    [InlineData(
        "V4644-----\nr e NL-Ferries-Tax     02-09 0121\n^Norland taxes its ferries and its bridges<\n^By IDA MARSH<\n"
            + "^Northlight Writer<\n\tLowmere (dpa) - Norland will tax ferries.\n\tSkippers protest.\n",
        "Ida Marsh"
    )]
    public void Marks_bylines_and_codes_are_no_part_of_the_headline(string message, string? author)
    {
        var draft = WireSample.ReadSingle(message, "text/plain");
        Assert.Equal(
            ("Norland taxes its ferries and its bridges", null, author),
            (draft.Headline, draft.Standfirst, draft.Bylines.SingleOrDefault())
        );
        Assert.Equal("<p>Lowmere (dpa) - Norland will tax ferries.</p>\n<p>Skippers protest.</p>", draft.Body);
    }

    [Theory]
    [InlineData(
        "eca00075 3 i 510    dpa 1003\n\n/economy/Norland/ferries/\n2ND LEAD\n3RD NET\nNorland taxes its "
            + "ferries\nBy Ida Marsh, dpa  =\n\nLowmere (dpa) - Norland will tax ferries.\n\nSkippers "
            + "protest.\n\n# Notebook\n\n101137 GMT Dez 25\n",
        "Norland taxes its ferries",
        "2025-12-10T11:37:00Z"
    )]
    [InlineData(
        "a0105KYODOkoko-\nu s BC-Norland-Ferries   09-12 0344\nBC-Norland-Ferries\nFerries: Norland taxes "
            + "its skippers+\n     LOWMERE, Norland, Dec. 9 Kyodo - Norland will tax \nferries.\n     Skippers "
            + "protest.\n==Kyodo\nKWS-21:37-09-12-25\n",
        "Ferries: Norland taxes its skippers",
        "2025-12-09T12:37:00Z"
    )]
    [InlineData(
        "bsf037 4 su 174 gef 1388\n\nBacs\n\nBacs: \nLe Norland taxe ses bacs =\n\nLowmere (ats) Norland "
            + "will tax ferries.\n\nSkippers protest.\n\n(SDA/mf ba)\n\n211005 jan 25\n",
        "Le Norland taxe ses bacs",
        "2025-01-21T09:05:00Z"
    )]
    public void Agencies_have_headers_and_endings_of_their_own(string message, string headline, string sent)
    {
        var draft = WireSample.ReadSingle(message, "text/plain");
        Assert.Equal(
            (headline, null, DateTimeOffset.Parse(sent)),
            (draft.Headline, draft.Standfirst, draft.FirstPublished)
        );
        Assert.EndsWith("Norland will tax ferries.</p>\n<p>Skippers protest.</p>", draft.Body);
    }

    [Fact]
    public void Photo_numbers_and_notes_are_no_standfirst()
    {
        var draft = WireSample.ReadSingle(
            "W2870----\nf l BC-Norland-Ferries     11-13 1049\n^BC-Norland-Ferries,466<\n^Norland taxes its "
                + "ferries<\n^AP Photo XNP101, XNP102<\n^Eds: With photos.<\n^By IDA MARSH=\n^Associated Press=\n  "
                + " LOWMERE (AP) _ Norland will tax ferries.\n   Skippers protest.\n",
            "text/plain"
        );
        Assert.Equal(("Norland taxes its ferries", null), (draft.Headline, draft.Standfirst));
    }

    [Fact]
    public void Several_messages_of_one_file_are_several_articles()
    {
        var document = WireSample.ReadAll(
            "ZCZC\nMost open in Oster\n\nOSTER (PAP) - The bridge is open today.\n\nNNNN\n\nZCZC\nFerry stops for good\n\nOSTER (PAP) - The ferry has stopped.\n\nNNNN\n"
        );
        Assert.Equal(["Most open in Oster", "Ferry stops for good"], document.Items.Select(item => item.Headline));
    }

    [Fact]
    public void The_parts_of_a_story_are_joined_and_a_part_alone_is_refused()
    {
        string Part(int number, string text) =>
            $"\u0001a040{number}----\r\nr a BC-Budget,{(number == 1 ? "1st" : "2nd")} Take 05-03 0120\r\n\u0002^Budget passes in Oster<\r\n   OSTER (AP) _ {text}\r\n\u0003AP-NY-05-03-26 140{number}EDT\r\n";
        var joined = TakeMark.Join(WireSample.ReadAll(Part(2, "The end.") + Part(1, "The beginning.")));
        var body = Assert.Single(joined.Items).Body!;
        Assert.True(
            body.IndexOf("beginning", StringComparison.Ordinal) < body.IndexOf("The end", StringComparison.Ordinal),
            body
        );
        var alone = TakeMark.Join(WireSample.ReadAll(Part(2, "The end.")));
        Assert.Empty(alone.Items);
        Assert.Contains("part 2", Assert.Single(alone.Dropped));
    }

    [Theory]
    [InlineData("EMBARGOED until 0600 GMT 4 May 2026=", "2026-05-04T06:00:00Z")]
    [InlineData("Sperrfrist: 4. Mai 2026, 08.00 Uhr MESZ =", "2026-05-04T06:00:00Z")]
    [InlineData("Sperrfrist: 4. Mai 2026, 08.00 Uhr =", null)]
    [InlineData("HOLD FOR RELEASE Monday morning=", null)]
    [InlineData("Sperrfrist: Montag, 15.00 Uhr =", null)]
    public void An_embargo_in_words_is_read_or_holds_the_message(string notice, string? end)
    {
        var message = German.Replace("(Zusammenfassung 1200 - neu: Zitat)", notice);
        if (end is null)
            Assert.Contains("embargo notice", WireSample.ReadDoubts(message));
        else
            Assert.Equal(DateTimeOffset.Parse(end), WireSample.ReadSingle(message).Embargo);
    }

    [Fact]
    public void A_header_without_a_text_is_refused() =>
        Assert.Contains(
            "no text",
            WireSample.ReadProblem("\u0001bdt0123 3 pl 0 dpa 0456\r\nVerkehr/\r\n\u0002\r\n\u0003031405 Mai 26\u0004")
        );
}
