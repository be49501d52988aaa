using System.Text;
using Broadsheet.Content.Pictures;
using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

public sealed class CaptionParserTests
{
    private const string Written = """
        WEBVTT

        00:01.000 --> 00:03.500 line:80%
        <v Mara>Can you hear
        the harbour?

        01:02:03.000 --> 01:02:04.000
        No.

        """;

    private const string WithStyles = """
        WEBVTT - a note

        STYLE
        ::cue { color: red }

        NOTE x

        first
        00:01.000 --> 00:03.500 line:80% region:a
        <v Mara>Can you hear
        the harbour?

        01:02:03.000 --> 01:02:04.000
        No.
        """;

    private const string SubRip = """
        1
        00:01,000 --> 00:03,500 line:80%
        <v Mara>Can you hear
        the harbour?

        2
        01:02:03,000 --> 01:02:04,000
        No.
        """;

    [Theory]
    [InlineData(WithStyles)]
    [InlineData(SubRip)]
    [InlineData(Written)]
    public void WebVtt_and_SubRip_become_plain_WebVtt(string text)
    {
        Assert.Equal(Written, CaptionParser.ToWebVtt(text));
        Assert.Equal(Written, CaptionParser.ToWebVtt('\ufeff' + text.Replace("\n", "\r\n")));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("<!doctype html><p>Not found</p>")]
    [InlineData("WEBVTT\n\n00:01.000 --> 00:03.500\n\n")]
    public void A_text_without_captions_gives_none(string? text) => Assert.Null(CaptionParser.ToWebVtt(text));

    [Theory]
    [InlineData("Loads < 3 tonnes & bicycles", "\nLoads &lt; 3 tonnes &amp; bicycles")]
    [InlineData("<inaudible> she said", "\n&lt;inaudible> she said")]
    [InlineData("Tom &amp; <I>Jerry</I>", "\nTom &amp; <i>Jerry</i>")]
    [InlineData("<font color=\"red\">Red</font> {sighs}", "\nRed {sighs}")]
    [InlineData("{\\an8}Above", " line:0\nAbove")]
    [InlineData("1984", "\n1984")]
    [InlineData("From 10:30 to 11:45", "\nFrom 10:30 to 11:45")]
    [InlineData("One\n\nTwo", "\nOne\nTwo")]
    public void Words_that_resemble_markup_stay(string line, string written)
    {
        var read = CaptionParser
            .Read($"1\n0:00:01,000 --> 0:00:02,5\n{line}\n \n2\n0:00:03,000 --> 0:00:04,000\nEnd")
            .Value!;

        Assert.Equal(
            $"WEBVTT\n\n00:00:01.000 --> 00:00:02.500{written}\n\n00:00:03.000 --> 00:00:04.000\nEnd\n",
            read.Text
        );
        Assert.Null(read.Notice);
        Assert.Equal(read.Text, CaptionParser.ToWebVtt(read.Text));
    }

    [Theory]
    [InlineData("00:00:0x,000 --> 00:00:04,000")]
    [InlineData("00:00:04,000 --> 00:00:03,000")]
    public void A_cue_with_wrong_times_is_reported_by_its_line(string times)
    {
        var read = CaptionParser.Read($"1\n00:00:01,000 --> 00:00:02,000\nKept\n\n2\n{times}\nLost\n").Value!;

        Assert.EndsWith("\nKept\n", read.Text);
        Assert.Equal([6], read.UnreadLines);
    }

    [Fact]
    public void The_dialogue_of_an_ASS_file_is_read_in_the_order_of_its_times()
    {
        const string Script = """
            [Events]
            Format: Layer, Start, End, Style, Text
            Dialogue: 0,0:00:03.00,0:00:04.50,Default,{\i1}Yes, later{\i0}\Nand louder
            Comment: 0,0:00:01.00,0:00:02.00,Default,Check this
            Dialogue: 0,0:00:01.00,0:00:02.00,Default,{\p1}m 0 0 l 9 9{\p0}First
            """;

        Assert.Equal(
            "WEBVTT\n\n00:00:01.000 --> 00:00:02.000\nFirst\n\n00:00:03.000 --> 00:00:04.500\nYes, later\nand louder\n",
            CaptionParser.ToWebVtt(Script)
        );
    }

    [Theory]
    [InlineData("Yes{check the name}, later", "Yes, later")]
    [InlineData("Yes (he laughs) [music]", "Yes (he laughs) [music]")]
    [InlineData("A lone { stays", "A lone { stays")]
    public void Only_closed_braces_are_a_comment_in_an_ASS_file(string text, string shown) =>
        Assert.EndsWith(
            $"\n{shown}\n",
            CaptionParser.ToWebVtt($"[Events]\nFormat: Start, End, Text\nDialogue: 0:00:01.00,0:00:02.00,{text}")
        );

    [Theory]
    [InlineData(1200, "fa", "سلام پدر")]
    [InlineData(1201, "fa", "سلام پدر")]
    [InlineData(65001, "fa", "سلام پدر")]
    [InlineData(1256, "fa", "سلام پدر")]
    [InlineData(1251, "ru", "Привет")]
    [InlineData(1252, "de", "Grüße")]
    [InlineData(936, "zh", "大桥今天关闭，请市民绕行。")]
    public void A_file_is_read_as_Unicode_or_in_the_code_page_of_its_language(
        int codePage,
        string language,
        string words
    )
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        var file = encoding.GetBytes($"1\r\n00:00:01,000 --> 00:00:02,000\r\n{words}\r\n");

        Assert.All([file, [.. encoding.GetPreamble(), .. file]], (byte[] bytes) =>
            Assert.EndsWith($"\n{words}\n", CaptionImporter.Read(bytes, language, null).Value?.Text)
        );
    }

    [Fact]
    public void One_stray_byte_does_not_garble_a_file_in_UTF8()
    {
        byte[] file = [.. "1\n00:00:01,000 --> 00:00:02,000\nپل بزرگ شهر بسته شد\ncaf"u8, 0xE9];

        Assert.Contains("پل بزرگ شهر بسته شد", CaptionImporter.Read(file, "fa", null).Value?.Text);
    }

    [Fact]
    public void Too_long_a_text_is_refused() =>
        Assert.Null(CaptionParser.ToWebVtt(Written + new string('x', CaptionParser.MaxLength)));
}
