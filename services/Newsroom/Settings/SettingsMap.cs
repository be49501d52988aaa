using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Declares the pages of Settings, in the order of their navigation.</summary>
internal static class SettingsMap
{
    public static IReadOnlyList<NavigationLink> Pages { get; } =
    [
        new(
            NavigationPlace.Publication,
            "setup",
            "/newsroom/setup",
            "administrators/site-settings",
            Permissions.Administer
        )
        {
            Title = "setup.title",
        },
        Declare(NavigationPlace.Publication, "identity", "administrators/site-settings"),
        Declare(NavigationPlace.Publication, "design", "administrators/site-settings#choose-a-theme"),
        Declare(NavigationPlace.Publication, "fonts", "administrators/site-settings#use-your-own-fonts"),
        Declare(NavigationPlace.Publication, "navigation", "administrators/site-settings#change-the-menu-and-footer"),
        Declare(NavigationPlace.Publication, "languages", "administrators/languages"),
        new(
            NavigationPlace.Publication,
            "legal",
            "/newsroom/legal",
            "administrators/legal-pages",
            Permissions.Administer
        )
        {
            Labels = ["legal.imprint", "legal.privacy", "legal.terms", "legal.postalAddress", "legal.consent"],
        },
        new(
            NavigationPlace.Content,
            "sections",
            "/newsroom/sections",
            "editors/sections-topics-authors",
            Permissions.Publish
        )
        {
            Labels = ["sections.new"],
        },
        new(
            NavigationPlace.Content,
            "topics",
            "/newsroom/topics",
            "editors/sections-topics-authors",
            Permissions.Publish
        )
        {
            Labels = ["topics.new"],
        },
        new(
            NavigationPlace.Content,
            "authors",
            "/newsroom/authors",
            "editors/sections-topics-authors",
            Permissions.Publish
        )
        {
            Labels = ["authors.new"],
        },
        new(
            NavigationPlace.Content,
            "translations",
            "/newsroom/settings/translations",
            "administrators/languages#translate-broadsheet",
            Permissions.Administer
        )
        {
            Labels = ["translations.download", "translations.upload"],
        },
        new(
            NavigationPlace.Content,
            "text",
            "/newsroom/settings/text",
            "administrators/languages#change-the-interface-text",
            Permissions.Administer
        )
        {
            Title = "settings.field.interfaceText",
            Fields = ["interfaceText"],
        },
        new(
            NavigationPlace.Content,
            "sponsors",
            "/newsroom/sponsors",
            "administrators/sponsors",
            Permissions.Administer
        ),
        new(
            NavigationPlace.Content,
            "redirects",
            "/newsroom/redirects",
            "administrators/redirects",
            Permissions.Administer
        )
        {
            Labels = ["redirects.add", "redirects.csv"],
        },
        new(
            NavigationPlace.Audience,
            "newsletterOptions",
            "/newsroom/newsletters/options",
            "administrators/newsletters",
            Permissions.Administer
        )
        {
            Fields = ["newsletters", "notifications"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(
            NavigationPlace.Audience,
            "memberOptions",
            "/newsroom/members/options",
            "administrators/members",
            Permissions.Administer
        )
        {
            Fields = ["tiers", "accounts", "promotionCodes", "tax", "donationCurrency"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(NavigationPlace.Audience, "mail", "/newsroom/mail", "administrators/mail", Permissions.Administer)
        {
            Labels =
            [
                "relay.title",
                "relay.host",
                "relay.port",
                "relay.security",
                "relay.user",
                "relay.password",
                "relay.from",
                "mail.sendTest",
                "mail.dns",
            ],
        },
        new(
            NavigationPlace.Audience,
            "payments",
            "/newsroom/payments",
            "administrators/members#connect-stripe",
            Permissions.Administer
        )
        {
            Labels = ["payments.key"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(
            NavigationPlace.Staff,
            "people",
            "/newsroom/people",
            "administrators/people-and-sign-in",
            Permissions.Administer
        )
        {
            Labels = ["people.invite"],
        },
        new(
            NavigationPlace.Staff,
            "signIn",
            "/newsroom/settings/two-step",
            "administrators/people-and-sign-in#require-two-step-verification-2fa",
            Permissions.Administer
        )
        {
            Labels = ["twoStep.require"],
        },
        new(
            NavigationPlace.Staff,
            "audit",
            "/newsroom/audit",
            "administrators/people-and-sign-in#audit-log",
            Permissions.Administer
        ),
        DeclareOps(NavigationPlace.Connections, "sources", "administrators/sources", "sources.add", "sources.exchange"),
        new(
            NavigationPlace.Connections,
            "social",
            "/newsroom/social",
            "administrators/social-accounts",
            Permissions.Administer
        )
        {
            Labels = ["social.connect", "social.mode"],
        },
        Declare(NavigationPlace.Connections, "live", "editors/video-and-audio#show-a-live-stream"),
        Declare(NavigationPlace.Connections, "services", "administrators/other-services"),
        DeclareOps(NavigationPlace.Connections, "keys", "api/authentication", "keys.add", "keys.scopes"),
        DeclareOps(NavigationPlace.Connections, "webhooks", "api/webhooks", "webhooks.add", "webhooks.types"),
        DeclareOps(NavigationPlace.Connections, "mirrors", "deployment/mirrors"),
        new(
            NavigationPlace.Connections,
            "address",
            "/newsroom/address",
            "deployment/change-domain",
            Permissions.Administer
        )
        {
            Labels = ["address.former"],
        },
        new(
            NavigationPlace.Data,
            "imports",
            "/newsroom/imports",
            "administrators/import-wordpress-ghost",
            Permissions.Administer
        )
        {
            Labels = ["import.siteUrl", "import.file"],
        },
        DeclareOps(NavigationPlace.Data, "export", "administrators/export", "export.partSize"),
        DeclareOps(NavigationPlace.Data, "backups", "deployment/backups", "backups.schedule", "backups.download"),
        new(
            NavigationPlace.Data,
            "history",
            "/newsroom/settings/history",
            "administrators/site-settings",
            Permissions.Administer
        )
        {
            Title = "settings.history",
        },
        new(
            NavigationPlace.Data,
            "health",
            "/newsroom/overview#health",
            "editors/overview-dashboard",
            Permissions.Administer
        )
        {
            Title = "overview.health",
        },
        DeclareOps(NavigationPlace.Data, "failed", "deployment/command-line#failed-messages"),
    ];

    /// <summary>The pages that a request's actor may open, with those that features have registered.</summary>
    public static IEnumerable<NavigationLink> ListFor(HttpContext context) =>
        NewsroomMap.ListFor(context).Where(link => link.IsInSettings);

    private static NavigationLink Declare(NavigationPlace place, string groupName, string help)
    {
        var group = SettingsGroup.All.Single(group => group.Name == groupName);
        return new(place, "settings." + group.Name, group.Url, help, Permissions.Administer)
        {
            Title = "settings.group." + group.Name,
            Fields = group.Fields,
        };
    }

    private static NavigationLink DeclareOps(NavigationPlace place, string name, string help, params string[] labels) =>
        new(place, name, "/newsroom/" + name, help, Permissions.Administer) { Labels = labels, LabelSet = TextSet.Ops };
}
