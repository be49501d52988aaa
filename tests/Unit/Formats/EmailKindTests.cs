using System.Text;
using Broadsheet.Formats.Agency;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Messages that carry something else than their own text.</summary>
public sealed class EmailKindTests
{
    private const string Text = "The quay is open again. Boats sail every hour, the council said on Sunday.";

    private static string Write(string subject, string body, string type = "text/plain", string from = "a@b.example") =>
        $"From: {from}\nTo: desk@paper.example\nSubject: {subject}\nMIME-Version: 1.0\n"
        + $"Content-Type: {type}\n\n{body}\n";

    private static string WriteParts(params string[] parts) =>
        Write(
            "For you",
            string.Concat(parts.Select(part => $"--x\n{part}\n")) + "--x--",
            "multipart/mixed; boundary=x"
        );

    [Fact]
    public void Every_message_of_a_mailbox_is_read()
    {
        var mailbox =
            $"From a@b.example Sun May  3 10:00:00 2026\n{Write("Quay opens", Text)}\n"
            + $"From a@b.example Sun May  3 11:00:00 2026\n{Write("Ferry sails", Text)}\n";
        Assert.Equal(["Quay opens", "Ferry sails"], ReadAll(mailbox).Items.Select(item => item.Headline));
    }

    [Fact]
    public void A_message_that_is_forwarded_as_a_file_is_the_article() =>
        Assert.Equal(
            "Quay opens",
            ReadSingle(
                WriteParts(
                    "Content-Type: text/plain\n\nPlease print this.",
                    $"Content-Type: message/rfc822\nContent-Disposition: attachment\n\n{Write("Quay opens", Text)}"
                )
            ).Headline
        );

    [Fact]
    public void A_text_in_an_attached_file_is_asked_for()
    {
        const string File =
            "Content-Type: application/msword\nContent-Disposition: attachment; filename=\"quay.doc\"\n\nx";
        Assert.Contains("quay.doc", ReadProblem(WriteParts("Content-Type: text/plain\n\nSee attachment.", File)));
        var whole = ReadAll(
            WriteParts($"Content-Type: text/plain\n\n{string.Join("\n\n", Enumerable.Repeat(Text, 5))}", File)
        );
        Assert.Contains("quay.doc", Assert.Single(whole.Dropped));
    }

    [Theory]
    [InlineData("MAILER-DAEMON@mx.example", "Returned to sender", "delivery report")]
    [InlineData("MAILER-DAEMON (Mail Delivery System)", "Returned to sender", "delivery report")]
    [InlineData("a@b.example", "Automatic reply: Quay opens", "automatic reply")]
    [InlineData("a@b.example", "Abwesenheitsnotiz: Quay opens", "automatic reply")]
    public void A_message_of_a_machine_is_refused(string from, string subject, string kind) =>
        Assert.Contains(kind, ReadProblem(Write(subject, Text, from: from)));

    [Fact]
    public void A_press_release_to_thousands_of_recipients_is_read()
    {
        var recipients = string.Join(",\n ", Enumerable.Range(0, 3000).Select(number => $"desk{number}@paper.example"));
        var message = Write("Quay opens", Text).Replace("desk@paper.example", recipients);
        Assert.Equal("Quay opens", Assert.Single(ReadAll(message).Items).Headline);
    }

    [Fact]
    public void A_page_that_a_browser_saved_as_a_message_is_read_as_a_page()
    {
        var archive = $"""
            From: <Saved by Blink>
            Snapshot-Content-Location: https://harbour.example/quay
            Subject: Quay opens - Harbour News
            MIME-Version: 1.0
            Content-Type: multipart/related; type="text/html"; boundary="x"

            --x
            Content-Type: text/html
            Content-Transfer-Encoding: quoted-printable
            Content-Location: https://harbour.example/quay

            <html><head><title>Quay opens - Harbour News</title></head><body><nav><a href=3D"/">Home</a></nav>
            <article><h1>Quay opens</h1><p>{Text}</p><p>{Text}</p></article></body></html>
            --x
            Content-Type: text/css

            p {"{"} color: red {"}"}
            --x--
            """;
        foreach (var type in new[] { null, "multipart/related", "message/rfc822" })
        {
            var draft = ReadSingle(archive, type);
            Assert.Equal(("Quay opens", "https://harbour.example/quay"), (draft.Headline, draft.Address));
            Assert.DoesNotContain("Home", draft.Body);
        }
    }

    [Fact]
    public void A_line_of_text_that_begins_with_From_begins_no_message()
    {
        var mailbox =
            $"From a@b.example Sun May  3 10:00:00 2026\n{Write("Quay opens", Text)}\n"
            + "From the quay, boats sail every hour.\n\n>From June on, more will.\n";
        var body = ReadSingle(mailbox).Body;
        Assert.Contains("From the quay, boats", body);
        Assert.Contains("From June on", body);
    }

    [Fact]
    public void Every_attached_document_is_read()
    {
        static string Attach(string headline) =>
            $"Content-Type: application/json\nContent-Disposition: attachment; filename=\"{headline}.json\"\n\n"
            + $$"""{"uri":"urn:{{headline}}","headline":"{{headline}}","body_text":"It sails."}""";
        Assert.Equal(
            ["Quay", "Ferry"],
            ReadAll(WriteParts(Attach("Quay"), Attach("Ferry"))).Items.Select(item => item.Headline)
        );
    }

    [Fact]
    public void A_message_without_an_encoding_is_read_by_its_letters()
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var mail = Write("Новый причал открыт", "Новый причал открыт с воскресенья, сообщил совет города.");
        var draft = Assert.Single(
            DocumentReader.Read(Encoding.GetEncoding("windows-1251").GetBytes(mail), "message/rfc822").Value!.Items
        );
        Assert.Equal("Новый причал открыт", draft.Headline);
        Assert.Contains("сообщил совет", draft.Body);
    }
}
