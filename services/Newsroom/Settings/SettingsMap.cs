using Broadsheet.Localization;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Settings;

/// <summary>Declares the pages of Settings, in the order of their navigation.</summary>
internal static class SettingsMap
{
    public static IReadOnlyList<NavigationLink> Pages { get; } =
    [
        new(NavigationPlace.Publication, "setup", "/newsroom/setup", Permissions.Administer) { Title = "setup.title" },
        Declare(NavigationPlace.Publication, "identity"),
        Declare(NavigationPlace.Publication, "design"),
        Declare(NavigationPlace.Publication, "fonts"),
        Declare(NavigationPlace.Publication, "navigation"),
        Declare(NavigationPlace.Publication, "languages"),
        new(NavigationPlace.Publication, "legal", "/newsroom/legal", Permissions.Administer)
        {
            Labels = ["legal.imprint", "legal.privacy", "legal.terms", "legal.postalAddress", "legal.consent"],
        },
        new(NavigationPlace.Content, "sections", "/newsroom/sections", Permissions.Publish)
        {
            Labels = ["sections.new"],
        },
        new(NavigationPlace.Content, "topics", "/newsroom/topics", Permissions.Publish) { Labels = ["topics.new"] },
        new(NavigationPlace.Content, "authors", "/newsroom/authors", Permissions.Publish) { Labels = ["authors.new"] },
        new(NavigationPlace.Content, "translations", "/newsroom/settings/translations", Permissions.Administer)
        {
            Labels = ["translations.download", "translations.upload"],
        },
        new(NavigationPlace.Content, "text", "/newsroom/settings/text", Permissions.Administer)
        {
            Title = "settings.field.interfaceText",
            Fields = ["interfaceText"],
        },
        new(NavigationPlace.Content, "sponsors", "/newsroom/sponsors", Permissions.Administer),
        new(NavigationPlace.Content, "redirects", "/newsroom/redirects", Permissions.Administer)
        {
            Labels = ["redirects.add", "redirects.csv"],
        },
        new(NavigationPlace.Audience, "newsletterOptions", "/newsroom/newsletters/options", Permissions.Administer)
        {
            Fields = ["newsletters", "notifications"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(NavigationPlace.Audience, "memberOptions", "/newsroom/members/options", Permissions.Administer)
        {
            Fields = ["tiers", "accounts", "promotionCodes", "tax", "donationCurrency"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(NavigationPlace.Audience, "mail", "/newsroom/mail", Permissions.Administer)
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
        new(NavigationPlace.Audience, "payments", "/newsroom/payments", Permissions.Administer)
        {
            Labels = ["payments.key"],
            IsOffered = NewsroomMap.ReachesReaders,
        },
        new(NavigationPlace.Staff, "people", "/newsroom/people", Permissions.Administer) { Labels = ["people.invite"] },
        new(NavigationPlace.Staff, "signIn", "/newsroom/settings/two-step", Permissions.Administer)
        {
            Labels = ["twoStep.require"],
        },
        new(NavigationPlace.Staff, "audit", "/newsroom/audit", Permissions.Administer),
        DeclareOps(NavigationPlace.Connections, "sources", "sources.add", "sources.exchange"),
        new(NavigationPlace.Connections, "social", "/newsroom/social", Permissions.Administer)
        {
            Labels = ["social.connect", "social.mode"],
        },
        Declare(NavigationPlace.Connections, "live"),
        Declare(NavigationPlace.Connections, "services"),
        DeclareOps(NavigationPlace.Connections, "keys", "keys.add", "keys.scopes"),
        DeclareOps(NavigationPlace.Connections, "webhooks", "webhooks.add", "webhooks.types"),
        DeclareOps(NavigationPlace.Connections, "mirrors"),
        new(NavigationPlace.Connections, "address", "/newsroom/address", Permissions.Administer)
        {
            Labels = ["address.former"],
        },
        new(NavigationPlace.Data, "imports", "/newsroom/imports", Permissions.Administer)
        {
            Labels = ["import.siteUrl", "import.file"],
        },
        DeclareOps(NavigationPlace.Data, "export", "export.partSize"),
        DeclareOps(NavigationPlace.Data, "backups", "backups.schedule", "backups.download"),
        new(NavigationPlace.Data, "history", "/newsroom/settings/history", Permissions.Administer)
        {
            Title = "settings.history",
        },
        DeclareOps(NavigationPlace.Data, "failed"),
    ];

    /// <summary>The pages that a request's actor may open, with those that features have registered.</summary>
    public static IEnumerable<NavigationLink> ListFor(HttpContext context) =>
        NewsroomMap.ListFor(context).Where(link => link.IsInSettings);

    private static NavigationLink Declare(NavigationPlace place, string groupName)
    {
        var group = SettingsGroup.All.Single(group => group.Name == groupName);
        return new(place, "settings." + group.Name, group.Url, Permissions.Administer)
        {
            Title = "settings.group." + group.Name,
            Fields = group.Fields,
        };
    }

    private static NavigationLink DeclareOps(NavigationPlace place, string name, params string[] labels) =>
        new(place, name, "/newsroom/" + name, Permissions.Administer) { Labels = labels, LabelSet = TextSet.Ops };
}
