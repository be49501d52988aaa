using Broadsheet.Site.Newsletters;

namespace Broadsheet.Rendering.Layout;

/// <summary>The form for newsletters. It is the same for every reader, so it can stand on cached pages.</summary>
internal static class SignUpView
{
    /// <summary>The box above the footer; empty if the edition offers neither newsletters nor notifications.</summary>
    public static SafeHtml RenderBox(PageContext context)
    {
        var (site, strings) = (context.Site, context.Strings);
        if (context.IsPrivate || (site.Newsletters.Count == 0 && !site.Notifications))
            return SafeHtml.None;
        var form = RenderForm(context);
        if (form.IsEmpty && !site.Notifications)
            return SafeHtml.None;
        var (url, title) = (GetUrl(context), form.IsEmpty ? strings.Notifications : strings.Newsletters);
        var issues = form.IsEmpty ? SafeHtml.None : SafeHtml.Format($"<a href=\"{url}\">{strings.PastIssues}</a> ");
        var push = SafeHtml.If(site.Notifications, () =>
            SafeHtml.Format($"<a href=\"{url}#push\">{strings.NotifyMe} …</a>")
        );
        return SafeHtml.Format(
            $"""
            <aside class="signup" aria-labelledby="signup"{PageLayout.LangAttributes(strings.Language)}><div>
            <h2 id="signup">{title}</h2>
            {form}<p class="small links">{issues}{push}</p>
            </div></aside>

            """
        );
    }

    /// <summary>The form alone; empty if the edition has no newsletter.</summary>
    public static SafeHtml RenderForm(PageContext context, string? email = null, IReadOnlyList<string>? chosen = null)
    {
        var (offered, strings) = (context.Site.ListNewsletters(context.Edition.Language), context.Strings);
        if (offered is not [var first, ..])
            return SafeHtml.None;
        // A ticked box is no consent, and a single newsletter needs none.
        var choices =
            offered.Count == 1
                ? SafeHtml.Format(
                    $"<input type=\"hidden\" name=\"newsletter\" value=\"{first.Id}\"><p>{Describe(first)}</p>"
                )
                : RenderChoices(offered, chosen ?? []);
        return SafeHtml.Format(
            $"""
            <form method="post" action="{GetUrl(context)}">{choices}
            <div class="address"><label>{strings.EmailAddress}
            <input type="email" name="email" value="{email}" autocomplete="email" maxlength="254" dir="ltr" required>
            </label><button>{strings.Subscribe}</button></div>
            <input name="{AccountPaths.TrapField}" autocomplete="off" hidden>
            <p class="small">{strings.SubscribeConsent}</p></form>

            """
        );
    }

    public static SafeHtml RenderChoices(IEnumerable<NewsletterOptions> offered, IReadOnlyList<string> chosen) =>
        SafeHtml.Join(
            offered.Select(one => RenderChoice("newsletter", one.Id, Describe(one), chosen.Contains(one.Id)))
        );

    public static SafeHtml RenderChoice(string name, string value, SafeHtml label, bool isChosen) =>
        SafeHtml.Format(
            $"<label class=\"choice\"><input type=\"checkbox\" name=\"{name}\" value=\"{value}\""
                + $"{(isChosen ? " checked" : "")}><span>{label}</span></label>"
        );

    public static SafeHtml Describe(NewsletterOptions newsletter) =>
        SafeHtml.Format($"<b><bdi>{newsletter.Name}</bdi></b> <bdi class=\"small\">{newsletter.Description}</bdi>");

    /// <summary>The path of the edition's page with the forms.</summary>
    public static string GetUrl(PageContext context) =>
        $"{AccountPaths.Root}?language={Uri.EscapeDataString(context.Edition.Language)}";
}
