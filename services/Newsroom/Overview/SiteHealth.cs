using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Overview;

/// <summary>Judges the status of the site for the overview. A null is a part that was not read.</summary>
internal static class SiteHealth
{
    private const string Theme = "theme";

    private static readonly TimeSpan LongestDelivery = TimeSpan.FromMinutes(2);

    // The same as for the alerts and broadsheet doctor.
    private static readonly TimeSpan OldestBackup = TimeSpan.FromHours(26);

    /// <summary>One verdict for each part of the system.</summary>
    public static IEnumerable<Check> Judge(SiteStatus site, UiText text)
    {
        var outside = site
            .Processes.SelectMany(process => process.OutsideServices)
            .Where(one => one.Problem is not null)
            .DistinctBy(one => one.Name)
            .ToList();
        var troubled = site
            .Services.Select(service => (service.Name, service.Status, service.Missing, service.Warnings))
            .Concat(site.Processes.Select(process => (process.Name, process.Status, process.Missing, process.Warnings)))
            .Where(part => part.Status != "healthy" || part.Warnings.Count > 0)
            // Outside services have a line of their own.
            .Where(part =>
                part.Status != "degraded" || part.Warnings.Keys.Except(outside.Select(one => one.Name)).Any()
            )
            .Select(part =>
                string.Join(
                    " ",
                    [text["overview.status." + part.Status, part.Name], .. part.Missing.Values, .. part.Warnings.Values]
                )
            )
            .Distinct()
            .ToList();
        yield return new("overview.services", null, troubled is [] ? "good" : "bad", troubled);
        if (FindThemeProblem(site) is { } problem)
            yield return new("settings.field.theme", "/newsroom/settings/design", "bad", [problem]);
        if (outside.FindAll(one => one.Name != Theme) is [_, ..] others)
            yield return new("overview.outside", null, "bad", [.. others.Select(one => Describe(one, text))]);
        yield return JudgeDelivery(site, text);
        yield return JudgeSources(site, text);
        if (site.UnreachableMirrors is not [])
            yield return new(
                "nav.mirrors",
                "/newsroom/mirrors",
                "warn",
                [text["overview.unreachable", string.Join(", ", site.UnreachableMirrors)]]
            );
        yield return JudgeBackups(site, text);
    }

    /// <summary>The reason why readers do not get the chosen theme, and the remedy; null if they do.</summary>
    public static string? FindThemeProblem(SiteStatus site) =>
        site
            .Processes.SelectMany(process => process.OutsideServices)
            .FirstOrDefault(one => one is { Name: Theme, Problem: not null })
            is { } failing
            ? $"{failing.Problem} {failing.Remedy}"
            : null;

    // An owner connects these services, and their pages have the causes. The others are an operator's business.
    private static string Describe(OutsideServiceStatus outside, UiText text) =>
        text.Language != BuiltInTexts.English && text.Find("overview.outside." + outside.Name) is { } own
            ? own
            : $"{outside.Problem} {outside.Remedy}";

    private static Check JudgeSources(SiteStatus site, UiText text)
    {
        List<string> notes = [];
        List<string> failing = [.. site.FailingSources, .. site.PausedSources];
        if (failing is not [])
            notes.Add(text["overview.failing", string.Join(", ", failing)]);
        if (site.SourcesWithoutPolicy is not [])
            notes.Add(text["overview.undecided", string.Join(", ", site.SourcesWithoutPolicy)]);
        var verdict = notes is [] ? "good" : "warn";
        return new("nav.sources", "/newsroom/sources", site.Sources is null ? "unknown" : verdict, notes);
    }

    private static Check JudgeDelivery(SiteStatus site, UiText text)
    {
        var late = (site.Time - site.OldestWaiting > LongestDelivery ? site.Waiting ?? 0 : 0) + (site.Unannounced ?? 0);
        var (verdict, note) =
            !site.BusConnected ? ("bad", text["overview.noBus"])
            : late > 0 ? ("bad", text["overview.late", late])
            : (site.Waiting is null || site.Unannounced is null ? "unknown" : "good", null);
        return new("overview.delivery", null, verdict, note is null ? [] : [note]);
    }

    private static Check JudgeBackups(SiteStatus site, UiText text)
    {
        var (verdict, note) = site.Backup switch
        {
            null => ("unknown", null),
            { Failure: { } failure } => ("bad", failure),
            { LastAt: { } last } => (
                site.Time - last > OldestBackup ? "warn" : "good",
                text["overview.lastBackup", text.FormatTime(last)]
            ),
            _ => ("warn", text["overview.noBackup"]),
        };
        return new("nav.backups", "/newsroom/backups", verdict, note is null ? [] : [note]);
    }

    /// <summary>A part of the system. Its verdict is <c>good</c>, <c>warn</c>, <c>bad</c> or <c>unknown</c>.</summary>
    internal sealed record Check(string Key, string? Url, string Verdict, IReadOnlyList<string> Notes);
}
