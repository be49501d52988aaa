using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Broadsheet.Text.Html;

namespace Broadsheet.Rendering.Comments;

/// <summary>The uncached pages on which readers write. None needs a script.</summary>
/// <param name="context">The edition.</param>
/// <param name="form">The content.</param>
/// <param name="articles">The public articles that it names, by those ids.</param>
internal sealed class CommentFormView(PageContext context, CommentForm form, Dictionary<string, Article> articles)
{
    private readonly Article? article = articles.GetValueOrDefault(form.Visit.Article ?? "");

    private UiStrings Strings => context.Strings;

    private AccountVisit Visit => form.Visit with { Item = null };

    private bool IsErrorReport => form.Visit.Article is not null && form.Notice != CommentNotice.Gone;

    public static string FormatLimit(int limit, UiStrings strings) =>
        strings.Texts["commentsLimit"].Replace("{limit}", strings.FormatNumber(limit), StringComparison.Ordinal);

    public static SafeHtml RenderFrame(
        UiStrings strings,
        string? title,
        Article? article,
        string? notice,
        SafeHtml content
    ) =>
        Component.Render(
            "comments-page",
            strings,
            new
            {
                title,
                notice,
                content,
                Headline = FindHeadline(article, strings),
                article?.Path,
                Lang = article is null ? SafeHtml.None : PageLayout.LangAttributes(article.Language, strings),
            }
        );

    public WebPage Render()
    {
        var (key, content) = form.Step switch
        {
            CommentStep.Write => ("commentsWrite", WritingForm.Render(context, Strings, Visit, article, form)),
            CommentStep.Edit => ("commentsEdit", RenderEdit()),
            CommentStep.Own => ("commentsOwn", RenderOwn()),
            CommentStep.StopMail => ("comments", Component.Render("comments-stop", Strings, new { })),
            CommentStep.Report => ("commentsReport", RenderReport()),
            CommentStep.Contact => (IsErrorReport ? "commentsReportError" : "commentsContact", RenderContact()),
            _ => (form.Notice == CommentNotice.Sent ? "commentsThanks" : "comments", RenderWayOn()),
        };
        var notice = form.Notice is { } known
            ? Strings
                .Texts[known.GetTextKey()]
                .Replace("{limit}", Strings.FormatNumber(form.Limit), StringComparison.Ordinal)
            : null;
        var title = Strings.Texts[key];
        var main = RenderFrame(
            Strings,
            title,
            article,
            notice,
            SafeHtml.Join([RenderObstacle(), content, RenderScript()])
        );
        if (FindInvalidField() is { } field)
            main = SafeHtml.FromTrusted(new FieldError(field, notice!).PlaceIn(main.ToString()));
        return new()
        {
            Strings = Strings,
            Title = title,
            Styles = [CommentLinks.Style],
            Main = main,
        };
    }

    private string? FindInvalidField() =>
        form.Notice switch
        {
            CommentNotice.TooLong when form is { Step: CommentStep.Contact, Limit: CommentLimits.NoteLength } =>
                "passage",
            CommentNotice.Empty or CommentNotice.TooLong => "text",
            CommentNotice.NeedsName => "name",
            CommentNotice.NeedsReason => "reason",
            CommentNotice.BadAddress => "email",
            _ => null,
        };

    private string? GetField(string name) => form.Fields.GetValueOrDefault(name);

    private string? Name(CommentReason? reason) => reason is null ? null : Strings.Texts[$"commentsReason{reason}"];

    private string? FindContactUrl() =>
        CommentSettings.Record.Read(context.Records).Contact
            ? new AccountVisit(Visit.Language).GetUrl(CommentPaths.Contact)
            : null;

    // It forgets the text that it has kept once the site has it.
    private SafeHtml RenderScript()
    {
        var isSent = form.Notice is CommentNotice.Published or CommentNotice.Held or CommentNotice.Sent;
        return Component.Render("comments-script", new { CommentLinks.Script.Path, isSent });
    }

    private SafeHtml RenderWayOn() =>
        SafeHtml.If(article is null, () =>
            Component.Render("account-link", new { Url = context.Edition.Home, Label = Strings.Home })
        );

    private SafeHtml RenderObstacle()
    {
        if (form.Notice == CommentNotice.NotAllowed && context.Site.Tiers.Count > 0)
            return Component.Render(
                "account-link",
                new { Url = Visit.GetUrl(AccountPaths.Join), Label = Strings.Membership }
            );
        if (form.Ban is not { } ban)
            return SafeHtml.None;
        return Component.Render(
            "comments-ban",
            Strings,
            new
            {
                IsNamed = form.Notice == CommentNotice.Banned,
                Reason = Name(ban.Reason),
                End = ban.End is { } end ? Strings.FormatDayAndTime(end) : null,
                ContactUrl = FindContactUrl(),
            }
        );
    }

    private SafeHtml RenderEdit() =>
        Component.Render(
            "comments-edit",
            Strings,
            new
            {
                Action = form.Visit.GetUrl(CommentPaths.Edit),
                Typed = GetField("text"),
                Limit = FormatLimit(CommentLimits.CommentLength, Strings),
            }
        );

    private string GetEditUrl(OwnComment comment) =>
        (Visit with { Article = comment.ArticleId, Item = comment.Id }).GetUrl(CommentPaths.Edit);

    private SafeHtml RenderOwn()
    {
        var comments = form.Own.Select(comment => new
        {
            comment.Id,
            comment.Text,
            comment.WantsReplies,
            EditUrl = comment.IsEditable ? GetEditUrl(comment) : null,
            IsHeld = comment.State == CommentState.Held,
            Reason = Name(comment.Reason),
            Headline = FindHeadline(articles.GetValueOrDefault(comment.ArticleId), Strings),
            Url = comment.Url ?? articles.GetValueOrDefault(comment.ArticleId)?.Path,
            Time = new TimeModel(comment.Time, Strings),
        });
        return Component.Render(
            "comments-own",
            Strings,
            new
            {
                Comments = comments.ToList(),
                DeleteUrl = Visit.GetUrl(CommentPaths.Delete),
                MuteUrl = Visit.GetUrl(CommentPaths.Mute),
                ContactUrl = FindContactUrl(),
                After = form.Next is null ? null : (Visit with { Item = form.Next }).GetUrl(CommentPaths.Own),
            }
        );
    }

    private SafeHtml RenderReport()
    {
        var reasons = Enum.GetValues<CommentReason>()
            .Select(reason => new { Value = $"{reason}", Label = Name(reason) });
        return Component.Render(
            "comments-report",
            Strings,
            new
            {
                Action = form.Visit.GetUrl(CommentPaths.Report),
                form.Parent,
                Email = GetField("email"),
                Reasons = reasons.ToList(),
                Chosen = GetField("reason"),
                Typed = GetField("text"),
                Limit = FormatLimit(CommentLimits.NoteLength, Strings),
                Privacy = LegalView.RenderPrivacy(context, Strings),
                AccountPaths.TrapField,
            }
        );
    }

    // Without its article, an error report can be sent again as an ordinary message.
    private SafeHtml RenderContact() =>
        Component.Render(
            "comments-contact",
            Strings,
            new
            {
                Action = (IsErrorReport ? Visit : Visit with { Article = null }).GetUrl(CommentPaths.Contact),
                HasPassage = IsErrorReport || GetField("passage") is not null,
                Version = GetField("version"),
                Passage = GetField("passage"),
                Typed = GetField("text"),
                Email = GetField("email"),
                PassageLimit = FormatLimit(CommentLimits.NoteLength, Strings),
                Limit = FormatLimit(CommentLimits.MessageLength, Strings),
                Privacy = LegalView.RenderPrivacy(context, Strings),
                AccountPaths.TrapField,
            }
        );

    private static string? FindHeadline(Article? article, UiStrings strings) =>
        article is null ? null : new Presentation(article, strings).Headline;
}
