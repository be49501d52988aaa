using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Publication.Design;
using Broadsheet.Site.Settings;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Settings;

/// <summary>
/// Reads and changes the site's settings. The current version is a site record. It is copied into the history before
/// it is replaced, so no crash loses a version. Version 1 is the state without a record.
/// </summary>
internal sealed class SettingsEditor(
    SiteRecordStore records,
    DocumentCollection<EarlierSettings> history,
    LogoStore logos,
    DesignCheck design,
    SettingsRules rules,
    MembershipCheck memberships
)
{
    private static readonly State First = new(1, null, new(new()));

    public async Task<SettingsVersion> ReadAsync(CancellationToken cancellation) =>
        Describe(await ReadCurrentAsync(cancellation));

    /// <summary>A version, with today's values where it has set none. Status 404: there is no such version.</summary>
    public async Task<Result<SettingsVersion>> FindAsync(int version, CancellationToken cancellation) =>
        (await FindStateAsync(version, cancellation)).Then<SettingsVersion>(state => Describe(state));

    /// <summary>The versions before one, the newest first.</summary>
    public async Task<IReadOnlyList<SettingsVersion>> ListAsync(int before, int limit, CancellationToken cancellation)
    {
        var current = await ReadCurrentAsync(cancellation);
        var older = EarlierSettings.ToId(Math.Min(before, current.Version));
        var earlier = await history.ListAsync(
            new(EarlierSettings.ById.LessThan(older)) { IsDescending = true, Limit = limit },
            cancellation
        );
        return
        [
            .. earlier
                .Select(ToState)
                .Prepend(current)
                .Where(state => state.Version < before)
                .Take(limit)
                .Select(Describe),
        ];
    }

    /// <summary>Applies a patch: see <see cref="SettingsRules.Apply"/>. <paramref name="version"/> 0 is any.</summary>
    public Task<Result<SettingsVersion>> ChangeAsync(
        JsonObject patch,
        string by,
        int version,
        CancellationToken cancellation
    ) => SaveAsync(stored => rules.Apply(stored, patch), by, null, version, cancellation);

    /// <summary>Makes a new version with the values of an earlier one.</summary>
    public async Task<Result<SettingsVersion>> RestoreAsync(
        int earlier,
        string by,
        int version,
        CancellationToken cancellation
    )
    {
        var found = await FindStateAsync(earlier, cancellation);
        if (!found.Ok)
            return found.Problem;
        var values = found.Value.Stored.Values;
        var hasTheme = values.Theme is null || await design.HasThemeAsync(values.Theme, cancellation);
        var saved = await SaveAsync(
            stored => rules.Restore(stored, hasTheme ? values : values with { Theme = stored.Theme }),
            by,
            earlier,
            version,
            cancellation
        );
        const string ThemeKept = "theme: that version's theme was deleted, so the current one stays.";
        return hasTheme || !saved.Ok
            ? saved
            : saved.Value with
            {
                Warnings = [ThemeKept, .. saved.Value.Warnings ?? []],
            };
    }

    /// <summary>All values that would apply after a patch, with their pictures. Stores nothing.</summary>
    public async Task<Result<StoredSettings>> TryAsync(JsonObject patch, CancellationToken cancellation)
    {
        var before = (await ReadCurrentAsync(cancellation)).Stored.Values;
        var values = rules.Apply(before, patch);
        if (!values.Ok)
            return values.Problem;
        return (await AddPicturesAsync(before, values.Value, keep: false, cancellation)).Then<StoredSettings>(stored =>
            stored with
            {
                Values = rules.GetEffective(stored.Values),
            }
        );
    }

    private async Task<Result<SettingsVersion>> SaveAsync(
        Func<SiteSettings, Result<SiteSettings>> change,
        string by,
        int? restoredFrom,
        int version,
        CancellationToken cancellation
    )
    {
        while (true)
        {
            var current = await ReadCurrentAsync(cancellation);
            if (version != 0 && version != current.Version)
                return new Problem(
                    $"The settings are at version {current.Version} now; the change was made to version {version}. "
                        + "Read them again and repeat the change.",
                    StatusCodes.Status412PreconditionFailed
                );
            var (before, values) = (current.Stored.Values, change(current.Stored.Values));
            if (!values.Ok)
                return values.Problem;
            var after = values.Value;
            var effective = rules.GetEffective(after);
            var findings = await memberships.ListWarningsAsync(rules.GetEffective(before), effective, cancellation);
            var warnings = findings.ConvertAll(finding => finding.ToString());
            if (await memberships.NeedsAccountsAsync(rules.GetEffective(before), effective))
            {
                after = after with { Accounts = true };
                warnings.Add(MembershipCheck.AccountsKept);
            }
            if (JsonNode.DeepEquals(SettingsRules.ToJson(before), SettingsRules.ToJson(after)))
                return Describe(current, warnings);
            var pictured = await AddPicturesAsync(before, after, keep: true, cancellation);
            if (!pictured.Ok)
                return pictured.Problem;
            var next = pictured.Value with
            {
                MovedLanguages = [.. current.Stored.MovedLanguages.Union(rules.ListMovedLanguages(before, after))],
                FormerNames = [.. current.Stored.FormerNames.Union([rules.GetEffective(before).Name!])],
                ChangedBy = by,
                RestoredFrom = restoredFrom,
                Changes = rules.ListChanges(before, after),
            };
            await history.SetAsync(ToEarlier(current), cancellation);
            var saved = await records.ChangeAsync<StoredSettings>(
                SiteRecordKinds.Settings,
                StoredSettings.Key,
                _ => next,
                current.Version - 1,
                cancellation
            );
            if (saved.Problem?.Status != StatusCodes.Status412PreconditionFailed)
                return saved.Then<SettingsVersion>(record => Describe(ToState(record), warnings));
        }
    }

    private async Task<Result<StoredSettings>> AddPicturesAsync(
        SiteSettings before,
        SiteSettings values,
        bool keep,
        CancellationToken cancellation
    )
    {
        var pictures = await design.ListPicturesAsync(
            rules.GetEffective(before),
            rules.GetEffective(values),
            keep,
            cancellation
        );
        if (!pictures.Ok)
            return pictures.Problem;
        var (logo, icon) = (await FindPictureAsync(values.Logo), await FindPictureAsync(values.Icon));
        var missing =
            logo is null && values.Logo is { Length: > 0 } ? "logo"
            : icon is null && values.Icon is { Length: > 0 } ? "icon"
            : null;
        if (await FindPictureAsync(values.DarkLogo) is { } darkLogo)
            pictures.Value.Add(darkLogo);
        else if (values.DarkLogo is { Length: > 0 })
            missing ??= "darkLogo";
        return missing is null
            ? new StoredSettings(values)
            {
                Logo = logo,
                Icon = icon,
                Pictures = [.. pictures.Value.DistinctBy(picture => picture.Id)],
            }
            : new Problem(
                $"{missing}: there is no such picture. Upload it to /api/site/settings/pictures and give its id."
            )
                .WithCode("unknownChoice")
                .At(missing);

        async Task<SitePicture?> FindPictureAsync(string? id) =>
            id is { Length: > 0 } ? await logos.FindAsync(id, keep, cancellation) : null;
    }

    private async Task<State> ReadCurrentAsync(CancellationToken cancellation) =>
        await records.FindAsync(SiteRecordKinds.Settings, StoredSettings.Key, cancellation) is { } record
            ? ToState(record)
            : First;

    private async Task<Result<State>> FindStateAsync(int version, CancellationToken cancellation)
    {
        var current = await ReadCurrentAsync(cancellation);
        if (version == current.Version)
            return current;
        return
            version < current.Version
            && await history.FindAsync(EarlierSettings.ToId(version), cancellation) is { } earlier
            ? ToState(earlier)
            : new Problem($"The settings have no version {version}. GET /api/site/settings/versions lists them.", 404);
    }

    private SettingsVersion Describe(State state, List<string> warnings) =>
        Describe(state) with
        {
            Warnings = warnings is [] ? null : warnings,
        };

    private SettingsVersion Describe(State state) =>
        new(state.Version, rules.GetEffective(state.Stored.Values))
        {
            Fixed = rules.Fixed,
            ChangedAt = state.ChangedAt,
            ChangedBy = state.Stored.ChangedBy,
            RestoredFrom = state.Stored.RestoredFrom,
            Changes = state.Stored.Changes,
        };

    private static State ToState(SiteRecord record) =>
        new(record.Version + 1, record.ChangedAt, record.Read<StoredSettings>()!, record.Json);

    private static State ToState(EarlierSettings earlier) =>
        new(
            earlier.Version,
            earlier.ChangedAt,
            JsonSerializer.Deserialize<StoredSettings>(earlier.Json, JsonDefaults.Options)!
        );

    private static EarlierSettings ToEarlier(State state) =>
        new(
            EarlierSettings.ToId(state.Version),
            state.Version,
            state.ChangedAt,
            NewerFields.Serialize(state.Json, state.Stored with { Logo = null, Icon = null, Pictures = [] })
        );

    private sealed record State(int Version, DateTimeOffset? ChangedAt, StoredSettings Stored, string? Json = null);
}
