using Broadsheet.Contracts;

namespace Broadsheet.Api.Ops;

/// <summary>The fields for a review policy and an agency profile, in the forms of sources and keys.</summary>
public static class SourcePolicyFields
{
    private static readonly string[] Policies =
    [
        SourcePolicy.ExplicitOnly,
        SourcePolicy.ReviewDoubtful,
        SourcePolicy.ReviewAll,
    ];

    public static SafeHtml Render(OpsPage page, string? policy = null, string? profile = null) =>
        SafeHtml.Join([RenderQuestion(page, "policy", policy), RenderProfile(page, profile)]);

    /// <summary>
    /// Asks what the sender is. Only a stored policy is selected, so that none is chosen by accident.
    /// </summary>
    public static SafeHtml RenderQuestion(OpsPage page, string key, string? policy = null) =>
        page.Radios("policy", key, policy, isRequired: true, ListOptions(page, Policies));

    /// <summary>The fields for a key, which may be the publication's own tool and then has no policy.</summary>
    public static SafeHtml RenderForKey(OpsPage page) =>
        SafeHtml.Join([
            page.Radios("policy", "policy.ofKey", null, isRequired: false, ListOptions(page, ["", .. Policies])),
            RenderProfile(page, null),
        ]);

    /// <summary>The chosen values; null for none.</summary>
    public static SourcePolicy Read(IFormCollection form) =>
        new(
            form["policy"] == "" ? null : (string?)form["policy"],
            form["profile"] == "" ? null : (string?)form["profile"]
        );

    public static string Describe(OpsPage page, string? policy, string? profile) =>
        page[GetTextKey(policy)]
        + (profile is null ? "" : $" {page["separator"]} {page["profile"]}: {GetProfileLabel(page, profile)}");

    private static IEnumerable<(string, string, string)> ListOptions(OpsPage page, string[] policies) =>
        policies.Select(name => (name, page[GetTextKey(name)], page[GetTextKey(name) + ".hint"]));

    private static SafeHtml RenderProfile(OpsPage page, string? profile)
    {
        var profiles = SourcePolicy
            .Profiles.Select(name => (name, GetProfileLabel(page, name)))
            .Prepend(("", page["profile.none"]));
        return SafeHtml.Format(
            $"""
            <div class="fields">{page.Select("profile", "profile", profile, profiles)}</div>
            {OpsPage.Line(page["profile.about"])}
            """
        );
    }

    private static string GetTextKey(string? policy) =>
        policy switch
        {
            SourcePolicy.ReviewAll => "policy.all",
            SourcePolicy.ExplicitOnly => "policy.explicit",
            SourcePolicy.ReviewDoubtful => "policy.doubtful",
            _ => "policy.own",
        };

    private static string GetProfileLabel(OpsPage page, string profile) =>
        profile switch
        {
            "afp" or "ansa" or "ap" => profile.ToUpperInvariant(),
            "reuters" => "Reuters",
            "wire" => page["profile.wire"],
            _ => profile,
        };
}
