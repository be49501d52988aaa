using System.Text;
using Broadsheet.Formats.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Texts that are not UTF-8 and say nothing of their encoding, or the default of programs.</summary>
public sealed class LegacyEncodingTests
{
    private const string Russian = "Новый мост через реку открыли в понедельник, сообщил совет города.";
    private const string Japanese = "新しい橋は月曜日に開通したと、市の議会が発表した。";
    private const string Polish = "Most otwarto w poniedziałek, żeby ułatwić życie mieszkańcom, mówią władze.";

    static LegacyEncodingTests() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    [Theory]
    [InlineData("windows-1251", Russian)]
    [InlineData("koi8-r", Russian)]
    [InlineData("windows-1253", "Η νέα γέφυρα άνοιξε τη Δευτέρα, είπε το συμβούλιο της πόλης.")]
    [InlineData("windows-1255", "הגשר החדש נפתח ביום שני, כך מסרה מועצת העיר.")]
    [InlineData("windows-1256", "افتتح الجسر الجديد يوم الاثنين كما قال مجلس المدينة.")]
    [InlineData("windows-874", "สะพานใหม่เปิดในวันจันทร์ สภาเมืองกล่าว")]
    [InlineData("shift_jis", Japanese)]
    [InlineData("euc-jp", Japanese)]
    [InlineData("iso-2022-jp", Japanese)]
    [InlineData("euc-kr", "시의회는 새 다리가 월요일에 개통되었다고 밝혔다.")]
    [InlineData("gb18030", "市议会说，新的大桥在星期一开通了。")]
    [InlineData("big5", "市議會說，新的大橋在星期一開通了。")]
    [InlineData("windows-1250", Polish)]
    [InlineData("iso-8859-2", Polish)]
    [InlineData("windows-1250", "Nový most otevřeli v pondělí, řekla městská rada příští týden.")]
    [InlineData("windows-1254", "Yeni köprü pazartesi günü açıldı, dedi şehir meclisi başkanı.")]
    [InlineData("windows-1252", "Die neue Brücke öffnete am Montag für Fußgänger, sagte die Bürgermeisterin.")]
    [InlineData("windows-1252", "“It’s the mayor’s bridge” – that’s “what they’d say”… she said.")]
    [InlineData("windows-1252", "Le pont a été inauguré lundi, a déclaré le maire à la presse.")]
    [InlineData("windows-1252", "Nýja brúin var opnuð á mánudaginn, sagði bæjarstjórinn í gær.")]
    public void A_text_that_names_no_encoding_is_read_by_its_letters(string encoding, string text)
    {
        foreach (var declaration in new[] { "", "<?xml version='1.0' encoding='utf-8'?>", "<?xml encoding='latin1'?>" })
            Assert.Equal(
                declaration + text,
                DocumentDecoder.Decode(Encoding.GetEncoding(encoding).GetBytes(declaration + text), "text/xml")
            );
    }

    [Fact]
    public void A_feed_that_is_mixed_of_two_encodings_is_read_in_both()
    {
        const string Text = "Die Brücke „öffnet“ später – vielleicht";
        byte[] mixed = [.. Encoding.UTF8.GetBytes(Text), (byte)'\n', .. Encoding.GetEncoding(1252).GetBytes(Text)];
        Assert.Equal($"{Text}\n{Text}", DocumentDecoder.Decode(mixed, null));
    }

    [Theory]
    [InlineData("utf-16le")]
    [InlineData("utf-16be")]
    public void UTF_16_needs_no_mark(string encoding) =>
        Assert.Equal(
            "{\"a\":\"ü\"}",
            DocumentDecoder.Decode(Encoding.GetEncoding(encoding).GetBytes("{\"a\":\"ü\"}"), null)
        );
}
