using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Newsletters;

/// <summary>Audience's pages for readers. Every change is a form, so opening a link changes nothing.</summary>
/// <param name="context">The edition.</param>
/// <param name="view">The content.</param>
/// <param name="stories">The public stories of the view's issues.</param>
internal sealed class AccountPageView(PageContext context, AccountView view, IReadOnlyList<Article> stories)
{
    private UiStrings Strings => context.Strings;

    private string Token => view.Token ?? "";

    public WebPage Render()
    {
        var (title, content) = view.Step switch
        {
            AccountStep.SignUp => (
                context.Site.Newsletters.Count > 0 ? Strings.Newsletters : Strings.Notifications,
                SafeHtml.Join([
                    SignUpView.RenderForm(context, view.Email, view.Newsletters),
                    RenderPush(),
                    ListIssues(),
                ])
            ),
            AccountStep.Confirm => (Strings.Confirm, Ask(GetUrl(AccountPaths.Confirm), Strings.Confirm)),
            AccountStep.Unsubscribe => (
                Strings.Unsubscribe,
                Ask(
                    AccountPaths.GetUnsubscribePath(Token, view.Newsletters is [var one] ? one : null),
                    Strings.Unsubscribe
                )
            ),
            AccountStep.Manage => (Strings.Manage, RenderManagement()),
            AccountStep.Issue => (Name(view.Issues[0]), ListStories()),
            AccountStep.Message => (Strings.Newsletters, RenderWayOn()),
            _ => new MemberPageView(context, view, stories).Render(RenderChoices),
        };
        var notice = view.Notice is { } known
            ? SafeHtml.Format($"<p class=\"outcome\" role=\"status\">{Describe(known)}</p>\n")
            : SafeHtml.None;
        return new()
        {
            Strings = Strings,
            Title = title,
            Main = SafeHtml.Format($"<div class=\"account\">\n<h1>{title}</h1>\n{notice}{content}</div>"),
        };
    }

    private string GetUrl(string path) => AccountPaths.WithToken(path, Token);

    private string Describe(AccountNotice notice) =>
        notice switch
        {
            AccountNotice.CheckMail => Strings.CheckMail,
            AccountNotice.BadEmail => Strings.BadEmail,
            AccountNotice.TooMany => Strings.TooMany,
            AccountNotice.LinkExpired => Strings.LinkExpired,
            AccountNotice.ChoicesSaved => Strings.ChoicesSaved,
            AccountNotice.Unsubscribed => Strings.Unsubscribed,
            AccountNotice.DataErased => Strings.DataErased,
            AccountNotice.TryLater => Strings.TryLater,
            AccountNotice.Subscribed => Strings.Subscribed,
            AccountNotice.BadAddress => Strings.BadAddress,
            AccountNotice.BadCode => Strings.BadCode,
            AccountNotice.AddressTaken => Strings.AddressTaken,
            AccountNotice.BadAmount => Strings.BadAmount,
            AccountNotice.GiftLimit => Strings.GiftLimit,
            AccountNotice.PaymentThanks => Strings.PaymentThanks,
            AccountNotice.SignInFirst => Strings.SignInFirst,
            AccountNotice.TooManyToday => Strings.TooManyToday,
            AccountNotice.AmountUnclear => Strings.AmountUnclear,
            AccountNotice.NotIncluded => Strings.NotIncluded,
            AccountNotice.WrongTier => Strings.WrongTier,
            AccountNotice.TierHeld => Strings.TierHeld,
            AccountNotice.PlanHeld => Strings.PlanHeld,
            AccountNotice.CannotChange => Strings.CannotChange,
            AccountNotice.OtherCurrency => Strings.OtherCurrency,
            AccountNotice.Unmatched => Strings.Unmatched,
            AccountNotice.NoPayments => Strings.NoPayments,
            AccountNotice.NoticeGone => Strings.NoticeGone,
            AccountNotice.EndsEarlier => Strings.EndsEarlier,
            _ => Strings.MissingText,
        };

    private SafeHtml RenderWayOn()
    {
        var (url, label) = view.Token is null
            ? (context.Edition.Home, Strings.Home)
            : (GetUrl(AccountPaths.Manage), Strings.Manage);
        return SafeHtml.Format($"<p><a href=\"{url}\">{label}</a></p>");
    }

    private SafeHtml Ask(string action, string button)
    {
        var names = view
            .Newsletters.Select(context.Site.FindNewsletter)
            .OfType<NewsletterOptions>()
            .Select(newsletter => SafeHtml.Format($"<p>{SignUpView.Describe(newsletter)}</p>"));
        return SafeHtml.Format(
            $"""
            <form method="post" action="{action}"><p><bdi>{view.Email}</bdi></p>{names}<button>{button}</button></form>
            """
        );
    }

    private SafeHtml RenderManagement()
    {
        return SafeHtml.Format(
            $"""
            <p><bdi>{view.Email}</bdi></p>
            {RenderChoices(GetUrl(AccountPaths.Manage))}
            <p><a href="{GetUrl(AccountPaths.Export)}" download>{Strings.ExportData}</a></p>
            <details><summary>{Strings.EraseData}</summary>
            <form method="post" action="{GetUrl(AccountPaths.Erase)}"><button>{Strings.EraseData}</button></form>
            </details>
            """
        );
    }

    private SafeHtml RenderChoices(string action)
    {
        var hasDigest = context.Site.ListNewsletters(view.Language).Exists(one => one.Digest != DigestFrequency.None);
        var sections = SafeHtml.If(hasDigest && context.AllSections.Count > 1, () =>
            SafeHtml.Format($"<fieldset><legend>{Strings.OnlySections}</legend>{ListSections()}</fieldset>")
        );
        return SafeHtml.Format(
            $"""
            <form method="post" action="{action}">
            {SignUpView.RenderChoices(context.Site.Newsletters, view.Newsletters)}{sections}
            <button>{Strings.Save}</button></form>
            """
        );
    }

    private SafeHtml ListSections() =>
        SafeHtml.Join(
            context.AllSections.Select(section =>
            {
                var path = SectionLimit.ToPath([section.Name]);
                var name = SafeHtml.Format($"{context.Publication.NameOf(section)}");
                return SignUpView.RenderChoice("section", path, name, view.Sections.Contains(path));
            })
        );

    private SafeHtml RenderPush()
    {
        if (view.PushKey is null)
            return SafeHtml.None;
        var heading = SafeHtml.If(context.Site.Newsletters.Count > 0, () =>
            SafeHtml.Format($"<h2>{Strings.Notifications}</h2>")
        );
        var breaking = SignUpView.RenderChoice("breaking", "true", SafeHtml.Format($"{Strings.Breaking}"), false);
        return SafeHtml.Format(
            $"""
            <div id="push">{heading}</div>
            <form id="push-form" action="{AccountPaths.Push}" data-key="{view.PushKey}"
             data-saved="{Strings.ChoicesSaved}" data-failed="{Strings.PushFailed}" hidden>
            <input type="hidden" name="language" value="{view.Language}">
            <fieldset><legend>{Strings.NotifyMe}</legend>{breaking}{ListSections()}</fieldset>
            <button>{Strings.Save}</button></form>
            <p class="outcome" id="push-outcome" role="status"></p>
            <noscript><p>{Strings.PushFailed}</p></noscript>
            <script src="{PageScript.Push.Path}" defer></script>

            """
        );
    }

    private SafeHtml ListIssues()
    {
        var items = view.Issues.Select(RenderIssue).Where(item => !item.IsEmpty).ToList();
        if (items.Count == 0 && !view.HasOlder)
            return SafeHtml.None;
        var older = SafeHtml.If(view.HasOlder, () =>
            SafeHtml.Format(
                $"<p><a rel=\"next\" href=\"{SignUpView.GetUrl(context)}&amp;"
                    + $"before={view.Issues[^1].Time.ToUnixTimeMilliseconds()}\">{Strings.Older}</a></p>"
            )
        );
        return SafeHtml.Format($"<h2>{Strings.PastIssues}</h2>\n<ul>{items}</ul>{older}");
    }

    private SafeHtml RenderIssue(PastIssue issue)
    {
        if (issue.IsDigest)
            return SafeHtml.Format($"<li><a href=\"{AccountPaths.Issue}?id={issue.Id}\">{Name(issue)}</a></li>");
        return stories.FirstOrDefault(story => story.Id == issue.ArticleIds[0]) is { } article
            ? SafeHtml.Format(
                $"<li><a href=\"{article.Path}\">{article.Headline}</a> <bdi class=\"small\">{Name(issue)}</bdi></li>"
            )
            : SafeHtml.None;
    }

    private SafeHtml ListStories() =>
        SafeHtml.Join(
            stories.Select(story =>
                SafeHtml.Format(
                    $"""
                    <article><h2><a href="{story.Path}">{story.Headline}</a></h2><p>{story.Standfirst}</p></article>

                    """
                )
            )
        );

    private string Name(PastIssue issue) =>
        (context.Site.FindNewsletter(issue.Newsletter)?.Name ?? context.Edition.Name)
        + Strings.Comma
        + Strings.FormatDay(issue.Time);
}
