using Broadsheet.Audience.Account;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>The form that reports a comment. It needs no account, and so never shows the comment.</summary>
internal sealed class ReportForms(
    Visitor visitor,
    FormPages pages,
    DocumentCollection<Comment> comments,
    CommentReporter reporter
)
{
    public async Task<IResult> ShowAsync() =>
        await FindAsync() is null
            ? await pages.ShowOutcomeAsync(CommentNotice.Gone)
            : await pages.ShowAsync(pages.Create(CommentStep.Report, []));

    public async Task<IResult> SendAsync(IFormCollection form)
    {
        var fields = FormPages.ReadFields(form, "reason", "text");
        if (await FindAsync() is not { } comment)
            return await pages.ShowOutcomeAsync(CommentNotice.Gone);
        var reason = fields.GetValueOrDefault("reason");
        if (!Enum.GetNames<CommentReason>().Contains(reason))
            return await pages.ShowAsync(pages.Create(CommentStep.Report, fields, new(CommentNotice.NeedsReason)));

        var report = new CommentReport
        {
            Id = "",
            Reason = Enum.Parse<CommentReason>(reason!),
            Note = CommentText.Clean(fields.GetValueOrDefault("text")),
        };
        var isBot = form[AccountPaths.TrapField].ToString() != "";
        var client = visitor.Context.Connection.RemoteIpAddress;
        return !isBot && await reporter.ReportAsync(comment, report, visitor.Reader, client) is { } refusal
            ? await pages.ShowAsync(pages.Create(CommentStep.Report, fields, refusal))
            : await pages.ShowOutcomeAsync(CommentNotice.Sent);
    }

    // One that other reports have just hidden still takes this reader's words.
    private async Task<Comment?> FindAsync() =>
        await comments.FindAsync(visitor.Visit.Item ?? "", default)
            is ({ State: CommentState.Published } or { State: CommentState.Held, HoldReason: HoldReason.Reports })
                and var comment
            ? comment
            : null;
}
