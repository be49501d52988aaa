using Broadsheet.Ingestion.Policy;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>The fields for a review policy and an agency profile, in the forms of sources and keys.</summary>
internal static class SourcePolicyFields
{
    public static SafeHtml Render(string? policy, string? profile) =>
        SafeHtml.Format(
            $"""
            <div class="fields">
            <label>Review policy<select name="policy">
            {SourcePolicy.Names.Select(name => Option(name, GetPolicyLabel(name), name == policy))}
            </select></label>
            <label>Agency profile<select name="profile"><option value="">None: decided by the format</option>
            {AgencyProfile.Names.Select(name => Option(name, GetProfileLabel(name), name == profile))}
            </select></label>
            </div>
            <p class="quiet">Only “Review everything” is safe for embargoes written in free text. With a profile, that
            agency's slugs, advisories and sign-offs are recognised.</p>
            """
        );

    /// <summary>The chosen values; null for none.</summary>
    public static SourcePolicy Read(IFormCollection form) =>
        new(
            form["policy"] == "" ? null : (string?)form["policy"],
            form["profile"] == "" ? null : (string?)form["profile"]
        );

    public static string Describe(string? policy, string? profile) =>
        GetPolicyLabel(policy) + (profile is null ? "" : $" · agency profile: {GetProfileLabel(profile)}");

    private static SafeHtml Option(string value, string label, bool isSelected) =>
        SafeHtml.Format($"""<option value="{value}"{(isSelected ? " selected" : "")}>{label}</option>""");

    private static string GetPolicyLabel(string? policy) =>
        policy switch
        {
            SourcePolicy.ReviewAll => "Review everything",
            SourcePolicy.ExplicitOnly => "Trust explicit fields only",
            _ => "Review doubtful items",
        };

    private static string GetProfileLabel(string profile) =>
        profile switch
        {
            "afp" or "ansa" or "ap" => profile.ToUpperInvariant(),
            "reuters" => "Reuters",
            "wire" => "Another news agency",
            _ => profile,
        };
}
