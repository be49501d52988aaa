using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Publication.Settings;

/// <summary>Decides changes of settings, as pure functions of the configuration.</summary>
/// <param name="configured">Reads the values that apply where editors have set none.</param>
/// <param name="fixedSettings">The settings that editors cannot change.</param>
/// <param name="hasNewsroomHost">Whether the newsroom has a host name of its own.</param>
internal sealed class SettingsRules(
    Func<SiteSettings> configured,
    FixedSettings fixedSettings,
    bool hasNewsroomHost = false
)
{
    private static readonly JsonSerializerOptions Strict = new(JsonDefaults.Options)
    {
        RespectNullableAnnotations = true,
    };

    /// <summary>The places that fix settings, by setting.</summary>
    public IReadOnlyDictionary<string, string> Fixed => fixedSettings.Sources;

    /// <summary>The values that apply with these stored ones.</summary>
    public SiteSettings GetEffective(SiteSettings stored)
    {
        var effective = ToJson(configured());
        foreach (var (field, value) in ToJson(fixedSettings.RemoveFrom(stored)))
            effective[field] = value!.DeepClone();
        return effective.Deserialize<SiteSettings>(JsonDefaults.Options)!;
    }

    /// <summary>
    /// The values to store after a request. A field replaces its setting whole, and null resets it. A value that
    /// applies already is not stored, so that a form does not adopt the sample's values. Status 409: it is fixed.
    /// </summary>
    public Result<SiteSettings> Apply(SiteSettings stored, JsonObject patch)
    {
        if (patch.Select(field => field.Key).Except(FixedSettings.Fields).FirstOrDefault() is { } unknown)
            return RequestFields.DescribeUnknown("", unknown, FixedSettings.Fields, "setting");
        if (RequestFields.Check(typeof(SiteSettings), JsonSerializer.SerializeToElement(patch)) is { } nested)
            return nested;
        JsonObject sent;
        try
        {
            sent = ToJson(patch.Deserialize<SiteSettings>(Strict)!);
        }
        catch (JsonException exception)
        {
            return new Problem(
                $"{exception.Path?.TrimStart('$', '.')}: the value cannot be read. "
                    + "GET /api/site/settings shows the form of each setting."
            );
        }
        var (next, effective) = (ToJson(stored), ToJson(GetEffective(stored)));
        foreach (var (field, _) in patch)
            if (sent[field] is not { } value)
                next.Remove(field);
            else if (JsonNode.DeepEquals(value, effective[field]))
                continue;
            else if (Fixed.TryGetValue(field, out var source))
                return new Problem(
                    $"{field}: {(source == PublicationFile.FileName ? source : "the " + source)} fixes this setting. "
                        + "Change it there, or remove it there and restart to change it here.",
                    StatusCodes.Status409Conflict
                )
                    .WithCode("settings.fixed")
                    .At(field);
            else if (field == "analytics" && !hasNewsroomHost && (string?)value != "")
                return new Problem(
                    "analytics: such a script could act as a signed-in editor. "
                        + "First give the newsroom a host name of its own, "
                        + "with the setting Site__NewsroomAddress.",
                    StatusCodes.Status409Conflict
                )
                    .WithCode("settings.analyticsHost")
                    .At("analytics");
            else
                next[field] = value.DeepClone();
        return Check(next.Deserialize<SiteSettings>(JsonDefaults.Options)!);
    }

    /// <summary>
    /// The values of an earlier version. Today's tiers and accounts stay, because members rely on them.
    /// </summary>
    public Result<SiteSettings> Restore(SiteSettings stored, SiteSettings earlier) =>
        Check(
            earlier with
            {
                Tiers = stored.Tiers is [_, ..] tiers
                    ? [.. tiers.UnionBy(earlier.Tiers ?? [], tier => tier.Id)]
                    : earlier.Tiers,
                Accounts = stored.Accounts == true ? true : earlier.Accounts,
            }
        );

    /// <summary>The values, unless they are invalid in themselves or beside the configured ones.</summary>
    public Result<SiteSettings> Check(SiteSettings stored) =>
        SettingsValidator.FindProblem(fixedSettings.RemoveFrom(stored), GetEffective(stored)) is { } problem
            ? problem
            : stored with
            {
                TimeZone = TimeZoneIds.Find(stored.TimeZone) ?? stored.TimeZone,
            };

    /// <summary>The differences between the values that apply with two stored ones.</summary>
    public IReadOnlyList<SettingChange> ListChanges(SiteSettings stored, SiteSettings next)
    {
        var (before, after) = (ToJson(GetEffective(stored)), ToJson(GetEffective(next)));
        return
        [
            .. FixedSettings
                .Fields.Where(field => !JsonNode.DeepEquals(before[field], after[field]))
                .Select(field => new SettingChange(field, ToText(before[field]!), ToText(after[field]!))),
        ];
    }

    /// <summary>The languages whose articles belong to another edition after a change, in lower case.</summary>
    public IEnumerable<string> ListMovedLanguages(SiteSettings stored, SiteSettings next)
    {
        var (before, after) = (ToEditions(stored), ToEditions(next));
        return before
            .Editions.Concat(after.Editions)
            .Select(edition => edition.Language)
            .Concat([before.Language, after.Language])
            .Where(language => before.EditionFor(language)?.Segment != after.EditionFor(language)?.Segment)
            .Select(language => language.ToLowerInvariant());
    }

    /// <summary>The settings that are set, by their names.</summary>
    public static JsonObject ToJson(SiteSettings settings) =>
        JsonSerializer.SerializeToNode(settings, JsonDefaults.Options)!.AsObject();

    private SiteOptions ToEditions(SiteSettings stored)
    {
        var effective = GetEffective(stored);
        return new() { Language = effective.Language!, Editions = [.. effective.Editions!] };
    }

    private static string ToText(JsonNode value) =>
        value.GetValueKind() == JsonValueKind.String ? (string)value! : value.ToJsonString(JsonDefaults.Options);
}
