using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Legal;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Newsletters;
using Broadsheet.Site.Terms;
using Broadsheet.Text.Html;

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
                RenderSignUp()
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
            AccountStep.Issue => (
                Name(view.Issues[0]),
                Component.Render("account-issue", new { Stories = stories.Select(Present) })
            ),
            AccountStep.Message => (Strings.Newsletters, RenderWayOn()),
            _ => new MemberPageView(context, view, stories).Render(RenderChoices),
        };
        var notice = view.Notice is { } known ? Describe(known) : null;
        var main = Component.Render(
            "account",
            new
            {
                title,
                notice,
                content,
            }
        );
        if (FindInvalidField() is { } field)
            main = SafeHtml.FromTrusted(new FieldError(field, notice!).PlaceIn(main.ToString()));
        return new()
        {
            Strings = Strings,
            Title = title,
            Main = main,
        };
    }

    private string? FindInvalidField() =>
        view.Notice switch
        {
            AccountNotice.BadEmail or AccountNotice.BadAddress => "email",
            AccountNotice.BadCode => "code",
            AccountNotice.BadAmount => "amount",
            _ => null,
        };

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
            AccountNotice.NoMail => Strings.NoMail,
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
            AccountNotice.ConsentNeeded => Strings.Texts["consentNeeded"],
            AccountNotice.Cancelled => Strings.Texts["cancelled"],
            AccountNotice.CancelledUnsent => Strings.Texts["cancelledUnsent"],
            AccountNotice.CannotCancel => Strings.Texts["cannotCancel"],
            AccountNotice.TermsMissing => Strings.Texts["termsMissing"],
            AccountNotice.NoticeGone => Strings.NoticeGone,
            AccountNotice.EndsEarlier => Strings.EndsEarlier,
            _ => Strings.MissingText,
        };

    private SafeHtml RenderWayOn()
    {
        var (url, label) = view.Token is null
            ? (context.Edition.Home, Strings.Home)
            : (GetUrl(AccountPaths.Manage), Strings.Manage);
        return Component.Render("account-link", new { url, label });
    }

    private SafeHtml Ask(string action, string button)
    {
        var newsletters = view.Newsletters.Select(context.Site.FindNewsletter).OfType<NewsletterOptions>();
        return Component.Render(
            "account-question",
            new
            {
                action,
                button,
                view.Email,
                newsletters,
            }
        );
    }

    private SafeHtml RenderManagement() =>
        Component.Render(
            "account-manage",
            Strings,
            new
            {
                view.Email,
                Choices = RenderChoices(GetUrl(AccountPaths.Manage)),
                ExportUrl = GetUrl(AccountPaths.Export),
                EraseUrl = GetUrl(AccountPaths.Erase),
            }
        );

    private SafeHtml RenderChoices(string action)
    {
        var hasDigest = context.Site.ListNewsletters(view.Language).Exists(one => one.Digest != DigestFrequency.None);
        var sections = SafeHtml.If(hasDigest && context.AllSections.Count > 1, RenderSections);
        return Component.Render(
            "account-choices",
            Strings,
            new
            {
                action,
                context.Site.Newsletters,
                Chosen = view.Newsletters,
                sections,
            }
        );
    }

    private SafeHtml RenderSections() => SafeHtml.Join(context.AllSections.Select(RenderSection));

    private SafeHtml RenderSection(Section section)
    {
        var value = SectionLimit.ToPath([section.Name]);
        return Component.Render(
            "choice",
            new
            {
                Name = "section",
                value,
                Label = context.Publication.NameOf(section),
                IsChosen = view.Sections.Contains(value),
            }
        );
    }

    private object Present(Article article)
    {
        var story = new Presentation(article, Strings);
        return new
        {
            article.Path,
            Headline = story.LabelledHeadline,
            story.Standfirst,
        };
    }

    private SafeHtml RenderSignUp()
    {
        var issues = view.Issues.Select(issue => new
        {
            issue.IsDigest,
            Name = Name(issue),
            Url = $"{AccountPaths.Issue}?id={issue.Id}",
            Story = stories
                .Where(story => story.Id == issue.ArticleIds.FirstOrDefault())
                .Select(Present)
                .FirstOrDefault(),
        });
        var olderUrl = view.HasOlder
            ? $"{SignUpView.GetUrl(context)}&before={view.Issues[^1].Time.ToUnixTimeMilliseconds()}"
            : null;
        return Component.Render(
            "account-signup",
            Strings,
            new
            {
                Form = SignUpView.RenderForm(context, view.Email, view.Newsletters),
                HasNewsletters = context.Site.Newsletters.Count > 0,
                Privacy = LegalView.RenderPrivacy(context, Strings),
                view.PushKey,
                view.Language,
                PushUrl = AccountPaths.Push,
                Script = PageScript.Push.Path,
                Sections = RenderSections(),
                Issues = issues.Where(issue => issue.IsDigest || issue.Story is not null).ToList(),
                olderUrl,
            }
        );
    }

    private string Name(PastIssue issue) =>
        (context.Site.FindNewsletter(issue.Newsletter)?.Name ?? context.Edition.Name)
        + Strings.Comma
        + Strings.FormatDay(issue.Time);
}
