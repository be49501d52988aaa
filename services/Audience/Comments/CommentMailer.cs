using Broadsheet.Audience.Account;
using Broadsheet.Audience.Members;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Languages;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Mails members about rejections, and about replies if they asked for that. A mail has no word of a comment, so a
/// removal or a paywall leaves nothing behind in it.
/// </summary>
internal sealed partial class CommentMailer(
    DocumentCollection<Comment> comments,
    ThreadStore threads,
    CommenterStore commenters,
    MemberStore members,
    RenderingServiceClient rendering,
    AccountPages pages,
    Mailer mailer,
    MailAllowance allowance,
    SignUpLimits limits,
    IOptions<SiteOptions> site,
    SiteRecords records,
    TimeProvider time,
    ILogger<CommentMailer> logger
) : Job(new("comment-mail", TimeSpan.FromSeconds(30)) { IsPolling = true })
{
    private const int BatchSize = 100;
    private const int RepliesPerHour = 3;

    private static readonly TimeSpan RetryPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan MailLifetime = TimeSpan.FromDays(1);

    private readonly DueWatch<Comment> watch = new(comments, SelectDue, time, () =>
        CommentSettings.Record.Read(records).Enabled
    );

    public override async Task RunAsync(CancellationToken stopping)
    {
        var due = await comments.ListAsync(SelectDue(time.Now()), stopping);
        await using var connection = mailer.CreateConnection();
        foreach (var comment in due)
        {
            var mail = await ComposeAsync(comment, stopping);
            if (await TryClaimAsync(comment) && mail is not null && await IsWithinLimitAsync(comment))
                await FinishAsync(comment, await connection.SendAsync(mail, stopping));
        }
        if (due.Count == BatchSize)
            NextPause = TimeSpan.Zero;
    }

    protected override Task<bool> MayBeDueAsync(CancellationToken stopping) => watch.MayBeDueAsync(stopping);

    private static DocumentQuery<Comment> SelectDue(DateTimeOffset until) =>
        new(Comment.ByMailAt.AtMost(until)) { OrderBy = Comment.ByMailAt, Limit = BatchSize };

    // Before it is sent, so that a crash or a second process cannot send it twice.
    private async Task<bool> TryClaimAsync(Comment due)
    {
        var claimed = due with
        {
            MailAt = null,
            IsReplyMailed = due.IsReplyMailed || due.State == CommentState.Published,
        };
        var stored = await comments.ChangeAsync(
            due.Id,
            known => known.Changed == due.Changed && known.MailAt == due.MailAt ? claimed : known,
            default
        );
        return ReferenceEquals(stored, claimed);
    }

    // A lively thread must not fill its first writer's mailbox. A second attempt has been counted.
    private async Task<bool> IsWithinLimitAsync(Comment due) =>
        due is not { State: CommentState.Published, IsReplyMailed: false }
        || await limits.TryCountAsync("replies " + due.ReplyToId, RepliesPerHour, TimeSpan.FromHours(1));

    private async Task FinishAsync(Comment due, MailResult result)
    {
        await allowance.CountAsync(result);
        if (result.MayHaveLeft())
            return;
        Log.NotSent(logger, due.Id, result.Outcome);
        if (result.Outcome is MailOutcome.BadAddress or MailOutcome.Refused || time.Now() - due.Changed > MailLifetime)
            return;
        await comments.ChangeAsync(
            due.Id,
            known => known.State == due.State ? known with { MailAt = time.Now() + RetryPause } : known,
            default
        );
    }

    // Null if nobody is to get a mail.
    private async Task<OutgoingMail?> ComposeAsync(Comment comment, CancellationToken stopping)
    {
        var recipient = await members.FindReaderAsync(await members.FindAsync(await FindRecipientIdAsync(comment)));
        if (recipient is not { Suppression: null, Email: { } email })
            return null;
        var articles = await rendering.FindCommentedAsync([comment.ArticleId], stopping).RequireAsync();
        var article = articles.GetValueOrDefault(comment.ArticleId);
        var isReply = comment.State == CommentState.Published;
        if (isReply && !await IsShownAsync(article))
            return null;

        var visit = new AccountVisit(site.Value.GetEditionLanguage(recipient.Language));
        var subject = GetText(isReply ? "commentsReplyMail" : "commentsRejected");
        var own = $"{GetText("commentsOwn")}\n<{site.Value.AddressOf(visit.GetUrl(CommentPaths.Own))}>";
        var contact = $"{GetText("commentsAppeal")}\n<{site.Value.AddressOf(visit.GetUrl(CommentPaths.Contact))}>";
        var reason = Typography.Label(
            visit.Language,
            GetText("commentsReason"),
            GetText($"commentsReason{comment.Reason ?? default}")
        );
        string?[] paragraphs = isReply
            ? [subject, article!.Headline, $"<{site.Value.AddressOf(comment.GetPermalink())}>", own]
            : [subject, article?.Headline, reason, own, threads.Settings.Contact ? contact : null];
        var name = site.Value.EditionFor(visit.Language)?.Name ?? site.Value.Name;
        var stopUrl = site.Value.AddressOf(AccountPaths.WithToken(CommentPaths.StopMail, recipient.Token));
        var stop = $"{GetText("commentsStopMail")}\n<{stopUrl}>\n{pages.GetMailFooter(visit.Language)}";
        return new(
            email,
            Typography.Label(visit.Language, name, subject),
            string.Join("\n\n", paragraphs.OfType<string>().Append(stop))
        )
        {
            UnsubscribeUrl = stopUrl,
            Identity = site.Value.GetMailIdentity(visit.Language),
        };

        string GetText(string key) => pages.GetText(visit.Language, key);
    }

    private async Task<bool> IsShownAsync(CommentedArticle? article) =>
        article is not null
        && threads.IsOffered(article)
        && (await threads.FindAsync(article.Id)).Mode != ThreadMode.Hidden;

    private async Task<string?> FindRecipientIdAsync(Comment comment)
    {
        if (comment is { State: CommentState.Rejected, MemberId: { } authorId })
            return await commenters.FindAsync(authorId) is { IsMailOff: true } ? null : authorId;
        if (comment is not { State: CommentState.Published, ReplyToId: { } answeredId })
            return null;
        var answered = await comments.FindAsync(answeredId, default);
        return answered is { WantsReplies: true } && answered.MemberId != comment.MemberId ? answered.MemberId : null;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The relay did not take the mail about comment {Id}: {Outcome}"
        )]
        public static partial void NotSent(ILogger logger, string id, MailOutcome outcome);
    }
}
