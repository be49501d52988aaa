using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Members;

namespace Broadsheet.Rendering.Comments;

/// <summary>The page of an article's comments. It needs no script.</summary>
/// <param name="context">The edition.</param>
/// <param name="article">The article.</param>
/// <param name="own">The writer whose uncached page it is; null for the page that all readers get.</param>
internal sealed class ThreadView(PageContext context, Article article, CommentForm? own = null)
{
    private readonly UiStrings strings = context.FindStrings(article.Language) ?? context.Strings;
    private readonly AccountVisit visit = new(context.Edition.Language, article.Id);
    private readonly ArticleNote? correction = article
        .Notes.Where(note => note.Kind is ArticleNoteKind.Correction or ArticleNoteKind.Retraction)
        .MaxBy(note => (note.Version, note.Time));

    public WebPage RenderTeaser(PageVariant variant) =>
        RenderMessage(variant == PageVariant.Outage ? strings.PaywallOutage : strings.Texts["commentsTeaser"]);

    public WebPage RenderOutage() => RenderMessage(strings.FailedText);

    public WebPage Render(ThreadPage thread, int number)
    {
        var isOpen = thread.Mode is ThreadMode.Open or ThreadMode.PreModerated && context.Site.HasAccounts();
        var hasMore = number * CommentLimits.PageSize < thread.Count;
        var content = Component.Render(
            "comments-thread",
            strings,
            new
            {
                isOpen,
                IsPreModerated = thread.Mode == ThreadMode.PreModerated,
                Count = thread.Count > 0 ? strings.FormatNumber(thread.Count) : null,
                Featured = thread.Featured.Select(comment => Describe(comment, isOpen, hasAnchor: false)).ToList(),
                Comments = thread.Comments.Select(comment => Describe(comment, isOpen, hasAnchor: true)).ToList(),
                Before = number > 1 ? CommentPaths.GetThread(article.Id, number - 1) : null,
                After = hasMore ? CommentPaths.GetThread(article.Id, number + 1) : null,
                WriteUrl = visit.GetUrl(CommentPaths.Write),
                Form = WritingForm.Render(context, strings, visit, article, own),
                OwnUrl = new AccountVisit(visit.Language).GetUrl(CommentPaths.Own),
                Path = CommentPaths.GetThread(article.Id),
                MainHost = new Uri(context.Site.Address).Host,
                MirrorHosts = own is null ? string.Join(' ', context.Site.MirrorsByHost().Keys) : "",
            }
        );
        var script = Component.Render(
            "comments-script",
            new { CommentLinks.Script.Path, IsSent = own?.Notice is not null }
        );
        return CreatePage(SafeHtml.Join([content, script]));
    }

    private WebPage RenderMessage(string message) =>
        CreatePage(Component.Render("comments-message", strings, new { message }));

    private WebPage CreatePage(SafeHtml content) =>
        new()
        {
            Strings = strings,
            Title = $"{strings.Texts["comments"]}{strings.Colon} {new Presentation(article, strings).Headline}",
            NoIndex = true,
            Section = SectionAddresses.ForArticle(article),
            Styles = [CommentLinks.Style],
            Main = CommentFormView.RenderFrame(strings, title: null, article, notice: null, content),
        };

    private object Describe(ShownComment comment, bool isOpen, bool hasAnchor)
    {
        var about = visit with { Item = comment.Id };
        var written = own?.Own.FirstOrDefault(one => hasAnchor && one.Id == comment.Id);
        var notice = written is not null && own!.Visit.Item == comment.Id ? own.Notice : null;
        return new
        {
            comment.Id,
            comment.IsEdited,
            comment.IsWaiting,
            Permalink = CommentPaths.GetPermalink(article.Id, comment.Id),
            IsFolded = CommentLimits.IsFolded(comment.Text),
            IsHeld = written?.State == CommentState.Held,
            Notice = notice is null ? null : strings.Texts[notice.Value.GetTextKey()],
            EditUrl = isOpen && written?.IsEditable == true ? about.GetUrl(CommentPaths.Edit) : null,
            DeleteUrl = written is null ? null : about.GetUrl(CommentPaths.Own),
            Anchor = hasAnchor ? CommentPaths.GetAnchor(comment.Id) : null,
            comment.Name,
            comment.Text,
            comment.IsStaff,
            comment.ReplyTo,
            Time = new TimeModel(comment.Time, strings with { NamesZone = false }),
            CorrectionUrl = IsBeforeCorrection(comment) ? article.Path + "#notes" : null,
            ReplyUrl = isOpen ? about.GetUrl(CommentPaths.Write) : null,
            ReportUrl = about.GetUrl(CommentPaths.Report),
            Replies = comment.Replies.Select(reply => Describe(reply, isOpen, hasAnchor)).ToList(),
        };
    }

    // An imported comment has no version of ours.
    private bool IsBeforeCorrection(ShownComment comment) =>
        comment.Version is { } version ? version < correction?.Version : comment.Time < correction?.Time;
}
