using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Checks ninjs items against the schemas 1.0 to 3.1, and describes flaws in a sentence.</summary>
internal static partial class NinjsValidator
{
    private static readonly HashSet<string> Types =
    [
        "text",
        // The BBC's name for a text.
        "story",
        "audio",
        "video",
        "picture",
        "graphic",
        "composite",
        "component",
        "event",
        "planning",
    ];

    // Members of items and associations in ninjs 1.0 to 3.1, in lower case.
    private static readonly HashSet<string> Members =
    [
        "name",
        "uri",
        "type",
        "mimetype",
        "contenttype",
        "representationtype",
        "profile",
        "version",
        "firstcreated",
        "versioncreated",
        "contentcreated",
        "embargoed",
        "embargoeduntil",
        "pubstatus",
        "urgency",
        "copyrightholder",
        "copyrightnotice",
        "usageterms",
        "ednote",
        "language",
        "person",
        "people",
        "organisation",
        "organisations",
        "place",
        "places",
        "subject",
        "subjects",
        "event",
        "events",
        "object",
        "objects",
        "infosource",
        "infosources",
        "title",
        "byline",
        "by",
        "headline",
        "headlines",
        "slugline",
        "located",
        "charcount",
        "wordcount",
        "renditions",
        "associations",
        "altids",
        "descriptions",
        "bodies",
        "trustindicator",
        "trustindicators",
        "standard",
        "$standard",
        "genre",
        "genres",
        "expires",
        "rightsinfo",
        "digitalsourcetype",
        "products",
        "advices",
        "eventdetails",
        "plannedcoverage",
        // Members that Superdesk and the BBC add.
        "id",
        "guid",
        "priority",
        "service",
        "source",
        "authors",
        "keywords",
        "extra",
        "annotations",
        "attachments",
        "readtime",
        "signal",
        "evolvedfrom",
    ];

    private static readonly string[] TextMembers =
    [
        "version",
        "mimetype",
        "contentType",
        "representationtype",
        "representationType",
        "copyrightholder",
        "copyrightHolder",
        "copyrightnotice",
        "copyrightNotice",
        "slugline",
    ];

    private static readonly string[] ListMembers =
    [
        "organisation",
        "organisations",
        "place",
        "places",
        "event",
        "events",
        "object",
        "objects",
        "trustindicator",
        "trustIndicators",
        "advices",
    ];

    /// <summary>The first flaw because of which a part of the article could be lost; null if there is none.</summary>
    public static string? FindFatalFlaw(LenientJsonObject item)
    {
        if (item.Kind("uri") != JsonValueKind.String && item.Kind("guid") != JsonValueKind.String)
            return "uri: every ninjs item needs one, as text; the same uri is the same article.";
        foreach (
            var name in new[]
            {
                "headline",
                "title",
                "byline",
                "by",
                "profile",
                "located",
                "ednote",
                "edNote",
                "usageterms",
                "usageTerms",
                "firstcreated",
                "firstCreated",
                "versioncreated",
                "versionCreated",
                "language",
                "expires",
                "contentcreated",
                "contentCreated",
            }
        )
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.String))
                return $"{name}: give a text.";
        foreach (
            var name in new[]
            {
                "headlines",
                "bodies",
                "descriptions",
                "subjects",
                "subject",
                "people",
                "person",
                "genre",
                "genres",
                "altIds",
                "infosource",
                "infosources",
                "infoSources",
            }
        )
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.Array))
                return $"{name}: give a list.";

        if (item.Text("type") is { } type && !Types.Contains(type))
            return $"type: “{PlainText.Truncate(type, 40)}” is none of {string.Join(", ", Types)}.";
        if (ReadText(item, "pubStatus") is { } status && status is not ("usable" or "withheld" or "canceled"))
            return $"pubStatus: “{PlainText.Truncate(status, 40)}” is none of usable, withheld, canceled.";
        if (item.Has("urgency") && item.Number("urgency") is not (1 or 2 or 3 or 4 or 5 or 6 or 7 or 8 or 9))
            return "urgency: give a whole number from 1 (a flash) to 9.";
        if (item.Kind("associations") == JsonValueKind.Array)
            foreach (var association in item.Objects("associations"))
                if (
                    association.Text("id") is null
                    && (association.Text("name") is null || association.Text("uri") is null)
                )
                    return "associations: each needs a name and a uri.";
        var associations =
            item.Kind("associations") == JsonValueKind.Object
                ? item.Object("associations")!
                    .Element.EnumerateObject()
                    .Where(association => association.Value.ValueKind == JsonValueKind.Object)
                    .Select(association => association.Value)
                : item.Objects("associations").Select(association => association.Element);
        foreach (var member in associations.SelectMany(association => association.EnumerateObject()))
            if (
                // Superdesk sends members of its own with a guid.
                !item.Has("guid")
                && !Members.Contains(member.Name.ToLowerInvariant())
                && !new[] { "headline_", "body_", "description_" }.Any(prefix =>
                    member.Name.StartsWith(prefix, StringComparison.Ordinal)
                )
            )
                return $"associations: “{PlainText.Truncate(member.Name, 40)}” is no member that ninjs knows.";
        return item.Kind("rightsinfo") == JsonValueKind.Object || item.Kind("rightsInfo") == JsonValueKind.Object
            ? FindRightsFlaw(item.Object("rightsinfo") ?? item.Object("rightsInfo")!)
            : null;
    }

    private static string? FindRightsFlaw(LenientJsonObject rights) =>
        (ReadText(rights, "linkedRights") is not null || rights.Kind("linkedrights") == JsonValueKind.Object)
        && ReadText(rights, "encodedRights") is not null
            ? "rightsInfo: give linkedRights or encodedRights, not both."
            : null;

    /// <summary>
    /// The first other violation of the schemas; null if there is none. It does not prevent reading, but may explain
    /// why an item is not an article.
    /// </summary>
    public static string? FindMinorFlaw(LenientJsonObject item)
    {
        foreach (var name in TextMembers)
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.String))
                return $"{name}: give a text.";
        foreach (var name in ListMembers)
            if (item.Kind(name) is not (JsonValueKind.Undefined or JsonValueKind.Array))
                return $"{name}: give a list.";
        if (
            ReadText(item, "representationType") is { } representation
            && representation is not ("complete" or "incomplete" or "full" or "partial" or "associated")
        )
            return $"representationType: “{PlainText.Truncate(representation, 40)}” is neither complete nor incomplete.";
        if (item.Kind("altids") == JsonValueKind.String || item.Kind("altIds") == JsonValueKind.String)
            return "altIds: give a list.";
        if (
            item.Kind("$standard") is not (JsonValueKind.Undefined or JsonValueKind.Object)
            || item.Kind("standard") is not (JsonValueKind.Undefined or JsonValueKind.Object)
        )
            return "standard: give an object with name, version and schema.";
        if (
            (
                item.Kind("digitalsourcetype") == JsonValueKind.String
                || item.Kind("digitalSourceType") == JsonValueKind.String
            ) && WebAddress.ResolveToText(ReadText(item, "digitalSourceType")) is null
        )
            return "digitalSourceType: give an object with name and uri.";
        if (
            new[] { "infosource", "infosources", "infoSources", "person", "people", "subject", "subjects" }
                .SelectMany(item.Objects)
                .Any(entry =>
                    entry.Kind("scheme") == JsonValueKind.Object || entry.Kind("name") == JsonValueKind.Object
                )
        )
            return "infoSource, person, subject: give scheme and name as texts.";
        if (
            item.Objects("advices")
                .Concat(item.Objects("advice"))
                .Any(advice =>
                    new[] { "importance", "lifetime" }.Any(name =>
                        advice.Kind(name) != JsonValueKind.Undefined && advice.Object(name)?.Text("code") is null
                    )
                )
        )
            return "advices: importance and lifetime are objects with a code.";
        foreach (var member in item.Element.EnumerateObject())
            if (!Members.Contains(member.Name.ToLowerInvariant()) && !IsExtensionName(member.Name))
                return $"“{PlainText.Truncate(member.Name, 40)}” is no member that ninjs knows.";
        return null;
    }

    /// <summary>
    /// Whether a member is an agency's own form of headline, body or description, such as <c>body_markdown</c>.
    /// </summary>
    public static bool IsExtensionName(string name) => ExtensionName().IsMatch(name);

    private static string? ReadText(LenientJsonObject item, string name) =>
        item.Text(name) ?? item.Text(name.ToLowerInvariant());

    [GeneratedRegex("^(?:headline|body|description)_[A-Za-z0-9_]+$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ExtensionName();
}
