using System.Text.Json;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads members of a ninjs item, whose names and forms differ between the versions.</summary>
internal static class NinjsMembers
{
    private static readonly HashSet<string> OtherDescriptions =
    [
        "creditline",
        "credit",
        "byline",
        "keypoint",
        "alt",
        "correction",
        "clarification",
        "update",
        "retraction",
        "note",
        "ednote",
    ];

    /// <summary>
    /// Descriptions without those that give a credit, a key point, a note, a correction or an alternative text.
    /// </summary>
    public static List<LenientJsonObject> FindDescriptions(LenientJsonObject item) =>
        [
            .. GetEntries(item, "descriptions")
                .Where(description => !OtherDescriptions.Contains(description.Text("role") ?? "")),
        ];

    /// <summary>Reads a member by its name in version 3, or in lower case as versions 1 and 2 write it.</summary>
    public static string? ReadText(LenientJsonObject item, string name) =>
        item.Text(name) ?? item.Text(name.ToLowerInvariant());

    /// <summary>
    /// The value of the first entry with one of the roles, in their order; otherwise of the first entry.
    /// </summary>
    public static string? FindValueByRole(LenientJsonObject item, string list, params string[] roles) =>
        FindValueByRole(GetEntries(item, list), roles);

    /// <summary>
    /// The entries of a list. An item may give its texts and topics in several languages; its own counts.
    /// </summary>
    public static List<LenientJsonObject> GetEntries(LenientJsonObject item, string list)
    {
        var entries = item.Objects(list).ToList();
        if (!entries.TrueForAll(IsForeign))
            entries.RemoveAll(IsForeign);
        return entries;

        bool IsForeign(LenientJsonObject entry) =>
            LanguageTags.AreDifferentLanguages(entry.Text("language") ?? entry.Text("lang"), item.Text("language"));
    }

    /// <inheritdoc cref="FindValueByRole(LenientJsonObject, string, string[])" />
    public static string? FindValueByRole(List<LenientJsonObject> entries, params string[] roles) =>
        roles
            .Select(role =>
                entries.FirstOrDefault(entry => role.Equals(entry.Text("role"), StringComparison.OrdinalIgnoreCase))
            )
            .FirstOrDefault(entry => entry is not null)
            ?.Text("value")
        ?? entries.FirstOrDefault()?.Text("value");

    /// <summary>The first text whose name has a prefix and an own ending, as in <c>headline_seo</c>.</summary>
    public static string? FindFirstExtension(LenientJsonObject item, string prefix) =>
        item
            .Element.EnumerateObject()
            .Where(member =>
                member.Name.StartsWith(prefix, StringComparison.Ordinal)
                && member.Value.ValueKind == JsonValueKind.String
            )
            .Select(member => member.Value.GetString())
            .FirstOrDefault();
}
