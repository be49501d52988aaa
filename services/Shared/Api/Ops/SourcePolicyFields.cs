using Broadsheet.Contracts;

namespace Broadsheet.Api.Ops;

/// <summary>The fields for a review policy and an agency profile, in the forms of sources and keys.</summary>
public static class SourcePolicyFields
{
    public static SafeHtml Render(OpsPage page, string? policy = null, string? profile = null)
    {
        var policies = SourcePolicy.Names.Select(name => (name, GetPolicyLabel(page, name)));
        var profiles = SourcePolicy
            .Profiles.Select(name => (name, GetProfileLabel(page, name)))
            .Prepend(("", page["profile.none"]));
        return SafeHtml.Format(
            $"""
            <div class="fields">{page.Select("policy", "policy", policy, policies)}
            {page.Select("profile", "profile", profile, profiles)}</div>
            {OpsPage.Line(page["policy.about"])}
            """
        );
    }

    /// <summary>The chosen values; null for none.</summary>
    public static SourcePolicy Read(IFormCollection form) =>
        new(
            form["policy"] == "" ? null : (string?)form["policy"],
            form["profile"] == "" ? null : (string?)form["profile"]
        );

    public static string Describe(OpsPage page, string? policy, string? profile) =>
        GetPolicyLabel(page, policy)
        + (profile is null ? "" : $" {page["separator"]} {page["profile"]}: {GetProfileLabel(page, profile)}");

    private static string GetPolicyLabel(OpsPage page, string? policy) =>
        policy switch
        {
            SourcePolicy.ReviewAll => page["policy.all"],
            SourcePolicy.ExplicitOnly => page["policy.explicit"],
            _ => page["policy.doubtful"],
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
