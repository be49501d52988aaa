using Broadsheet.Audience.Account;
using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Audience.Comments;

/// <summary>The contact form, which also reports errors in articles. It needs no account.</summary>
internal sealed class ContactForms(Visitor visitor, FormPages pages, MessageInbox inbox, DeskReach articles)
{
    public Task<IResult> ShowAsync(string? version) =>
        pages.ShowAsync(
            pages.Create(
                CommentStep.Contact,
                new() { ["version"] = version ?? "", ["email"] = visitor.Reader?.Email ?? "" }
            )
        );

    public async Task<IResult> SendAsync(IFormCollection form)
    {
        var fields = FormPages.ReadFields(form, "text", "email", "passage", "version");
        if (form[AccountPaths.TrapField].ToString() != "")
            return await pages.ShowOutcomeAsync(CommentNotice.Sent);
        var articleId = visitor.Visit.Article;
        if (articleId is not null)
        {
            // An outage must not lose the message. Words about an erased article must not be stored.
            var found = await articles.FindAsync(articleId, sections: null);
            if (found.Problem?.Status == StatusCodes.Status404NotFound)
                return await pages.ShowAsync(pages.Create(CommentStep.Contact, fields, new(CommentNotice.Gone)));
            articleId = found.Value?.Id ?? articleId;
        }

        var message = new ReaderMessage
        {
            Id = "",
            Text = CommentText.Clean(fields.GetValueOrDefault("text")),
            Email = ReadOptional(fields, "email"),
            ArticleId = articleId,
            Version = articleId is null ? null : FormPages.ReadVersion(fields.GetValueOrDefault("version")),
            Passage = ReadOptional(fields, "passage"),
        };
        return
            await inbox.AddAsync(message, visitor.Member?.Id, visitor.Context.Connection.RemoteIpAddress) is { } refusal
            ? await pages.ShowAsync(pages.Create(CommentStep.Contact, fields, refusal))
            : await pages.ShowOutcomeAsync(CommentNotice.Sent);
    }

    private static string? ReadOptional(Dictionary<string, string> fields, string name) =>
        CommentText.Clean(fields.GetValueOrDefault(name)) is [_, ..] text ? text : null;
}
