using Broadsheet.Text.Html;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.WireSample;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>An e-mail loses only what its structure marks, or a few closing lines. Each removal is listed.</summary>
public sealed class EmailTextTests
{
    private static string[] Write(string text, string subject = "Quay opens") =>
        [
            $"From: a@b.example\nSubject: {subject}\n\n{text}\n",
            $"From: a@b.example\nSubject: {subject}\nContent-Type: text/html\n\n"
                + $"<p>{HtmlCleaner.Escape(text).Replace("\n\n", "</p><p>").Replace("\n", "<br>")}</p>\n",
        ];

    [Theory]
    [InlineData("The quay opens.\n\nDate: Friday\nFrom: 10 o'clock\nTo: noon\n\nAll may come.")]
    [InlineData("Readers found it hard\nto unsubscribe from the list.\n\nThe council will help.")]
    [InlineData("The quay opens.\n\nFor more information, the council points to its plan.\n\nBoats sail.")]
    public void Prose_that_resembles_a_header_or_footer_stays(string text) =>
        Assert.All(Write(text).Select(mail => ReadSingle(mail)), draft =>
            Assert.Equal(
                (string.Join(' ', text.Split('\n', StringSplitOptions.RemoveEmptyEntries)), 0),
                (HtmlCleaner.ExtractText(draft.Body), draft.Changes.Count)
            )
        );

    [Theory]
    [InlineData("Kind regards\nAda Holm\n555 0100")]
    [InlineData("-- \nAda Holm runs the press office of the port.\n555 0100")]
    [InlineData("On Monday, ada@b.example wrote:\n> Call 555 0100.")]
    [InlineData("-----Original Message-----\nFrom: Ada\nSubject: Quay\n\nCall 555 0100.")]
    public void Signatures_and_earlier_messages_are_removed_and_listed(string end) =>
        Assert.All(Write("The quay opens.\n\n" + end).Select(mail => ReadSingle(mail)), draft =>
        {
            Assert.Equal("The quay opens.", HtmlCleaner.ExtractText(draft.Body));
            Assert.Contains("555 0100", Assert.Single(draft.Changes));
        });

    [Fact]
    public void Prose_behind_a_contact_stays_and_goes_to_review() =>
        Assert.All(Write("The quay opens.\n\nMedia contact: Ada, 555 0100\n\nThe first boat sails at noon."), mail =>
        {
            Assert.Contains("Media contact", ReadDoubts(mail));
            Assert.Contains("at noon", ReadAll(mail).Items[0].Body);
        });

    [Fact]
    public void The_note_above_a_forwarded_message_is_read_as_a_note_to_editors() =>
        Assert.All(
            Write("Hold until Friday 10:00\n\nFrom: Ada\nSubject: Quay\n\nThe quay opens.", "Fwd: Quay opens"),
            mail => Assert.Contains("Friday", ReadDoubts(mail))
        );

    [Theory]
    [InlineData("[Video] Quay opens", "[Video] Quay opens")]
    [InlineData("[EXTERNAL] Re: Quay opens", "Quay opens")]
    [InlineData("[port-news] [Video] Quay opens\nList-Id: <news.port.example>", "[Video] Quay opens")]
    public void Only_the_tags_of_lists_and_filters_leave_the_subject(string subject, string headline) =>
        Assert.Equal(headline, ReadSingle(Write("It opens.", subject)[0]).Headline);
}
