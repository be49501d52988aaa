using System.Diagnostics;
using System.Globalization;
using System.Text;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>
/// Checks a theme before readers get it: its syntax, names and assets, and then sample pages of every kind. The main
/// samples must be whole. On the others, which release 0.5 did not try, only a page that misleads is an error.
/// </summary>
public static class ThemeChecker
{
    internal const int MaxFindings = 30;

    // Parsing takes many times the memory of a page.
    private const int MaxSampleBytes = 1_000_000;

    // Leaves room for longer pages and a busier machine.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMilliseconds(250);

    // An upload waits 20 seconds for the whole check.
    private static readonly TimeSpan TimeForOptions = TimeSpan.FromSeconds(8);

    // So that the report of an ordinary theme does not depend on the machine's load.
    private const int AlwaysTried = 8;

    private const int Attempts = 3;
    private const int MaxLanguages = 40;

    /// <summary>Checks a theme for any site, so that every language counts as in use.</summary>
    public static ThemeReport Check(ThemePackage package) => CheckFor(null, package);

    internal static ThemeReport CheckFor(SiteOptions? site, ThemePackage package)
    {
        var markup = MarkupChecker.Check(package);
        var findings = new ThemeFindings();
        findings.AddErrors(ThemeEffects.Unsafe, markup.Errors);
        findings.AddWarnings(ThemeEffects.Unused, package.Warnings);
        findings.AddWarnings(ThemeEffects.Blocked, markup.Warnings);
        findings.AddWarnings(ThemeEffects.Dark, DarkColourChecker.ListWarnings(package));
        try
        {
            var theme = new Theme(package.Version, package.Files) { TimeLimit = TimeLimit };
            var names = NameChecker.Check(theme);
            findings.AddErrors(ThemeEffects.Broken, names.Errors);
            findings.AddWarnings(ThemeEffects.Unused, names.Warnings);
            if (names.Errors is [])
            {
                var main = ThemeSamples.ListMain(theme);
                CheckMain(theme, main, findings);
                if (!findings.HasErrors)
                    CheckVariants(theme, main, findings);
                if (!findings.HasErrors)
                    CheckLanguages(theme, site, findings);
            }
        }
        catch (TemplateException exception)
        {
            findings.AddErrors(ThemeEffects.Broken, exception.Message);
        }
        return findings.ToReport();
    }

    /// <summary>
    /// The first page that some settings break: an error if it misleads, and otherwise a warning. A fault that the
    /// defaults have too is not theirs.
    /// </summary>
    internal static ThemeReport CheckSettings(ThemeTrial trial, SiteOptions site)
    {
        var theme = new Theme(trial.Version, trial.Templates) { TimeLimit = TimeLimit };
        var main = ThemeSamples.ListMain(theme);
        var translated = ListLanguages(site).SelectMany(language => SamplePages.ListIn(language, site));
        foreach (var sample in main.Concat(ThemeSamples.ListKinds(theme, main)).Concat(translated))
        {
            var fault = FindFailure(sample, theme with { TrialSettings = trial.Settings });
            if (fault is null || FindFailure(sample, theme) is not null)
                continue;
            return fault.Kind == FaultKind.Misleads ? new([fault.Describe()], []) : new([], [fault.Describe()]);
        }
        return new([], []);
    }

    private static void CheckMain(Theme theme, List<SamplePage> samples, ThemeFindings findings)
    {
        var hasMenu = false;
        var hasSignup = false;
        foreach (var plain in samples)
        {
            var sample = plain with { Page = PageChecker.MarkComponents(plain.Page) };
            var missing = new List<string>();
            var omitted = new List<string>();
            var page = Read(sample, theme with { OnMissingPart = missing.Add, OnOmittedPart = omitted.Add });
            // The parsed page gives the more exact message for the same fault.
            var found = page.ListErrors(Read(sample, Theme.BuiltIn)).ToList();
            findings.AddErrors(ThemeEffects.Misleading, found is [] ? missing : found);
            findings.AddWarnings(ThemeEffects.Incomplete, found is [] ? omitted : []);
            page.AddWarnings(findings);
            hasMenu |= page.HasMenu;
            hasSignup |= page.HasSignup;
        }
        if (!hasMenu)
            findings.AddWarnings(
                ThemeEffects.NoMenu,
                "templates/layout.liquid: without site.menu, the menu links in the settings do nothing."
            );
        if (!hasSignup)
            findings.AddWarnings(
                ThemeEffects.NoSignup,
                "templates/layout.liquid: without {{ page.signup }}, no page offers the newsletters."
            );
        foreach (var front in new[] { "home", "list" })
            if (theme.GetLayouts(front).Count == 0)
                findings.AddWarnings(
                    ThemeEffects.Fronts,
                    $"templates/{front}.liquid: without {front}.blocks, editors cannot add blocks here."
                );
    }

    private static void CheckVariants(Theme theme, List<SamplePage> main, ThemeFindings findings)
    {
        var kinds = ThemeSamples.ListKinds(theme, main);
        Report(ListFaults(kinds, theme), "", findings);
        if (findings.HasErrors)
            return;
        var start = Stopwatch.GetTimestamp();
        var tried = 0;
        foreach (var (key, setting) in theme.Version.Manifest.Settings)
        foreach (var value in ListValues(setting).Except([setting.Choose(null)]))
        {
            tried++;
            if (tried > AlwaysTried && Stopwatch.GetElapsedTime(start) > TimeForOptions)
            {
                findings.AddWarnings(
                    ThemeEffects.Untried,
                    $"{ThemeManifest.FileName}: there was no time to try all values, from {key} on."
                );
                return;
            }
            var faults = ListFaults(main.Concat(kinds), theme with { TrialSettings = new() { [key] = value } });
            Report(faults, $" The setting {key} was {value}.", findings);
        }
    }

    // A site may get an article in any language, but must not lose a theme over one that it has no edition for.
    private static void CheckLanguages(Theme theme, SiteOptions? site, ThemeFindings findings)
    {
        var used = site is null ? null : ListLanguages(site);
        var known = UiStrings.Languages.Union(theme.Version.Manifest.Text.Keys.Where(SiteOptions.IsLanguageTag));
        foreach (var language in (used ?? []).Union(known.Take(MaxLanguages)))
        {
            var faults = ListFaults(SamplePages.ListIn(language, site ?? new()), theme);
            Report(faults, "", findings, isInUse: used?.Contains(language) != false);
        }
    }

    private static List<string> ListLanguages(SiteOptions site) =>
        [site.Language, .. site.Editions.Select(edition => edition.Language)];

    private static void Report(List<SampleFault> faults, string cause, ThemeFindings findings, bool isInUse = true)
    {
        foreach (var fault in faults)
        {
            var line = fault.Describe() + cause;
            if (fault.Kind == FaultKind.Misleads && isInUse)
                findings.AddErrors(ThemeEffects.Misleading, line);
            else if (fault.Kind == FaultKind.Misleads)
                findings.AddWarnings(ThemeEffects.Misleading, line);
            else if (!findings.HasWarning(fault.Message.TrimEnd('.')))
                findings.AddWarnings(
                    fault.Kind == FaultKind.Fails ? ThemeEffects.Broken : ThemeEffects.Incomplete,
                    line
                );
        }
    }

    private static IEnumerable<string> ListValues(ThemeSetting setting) =>
        setting.Type switch
        {
            ThemeSettingType.Choice => setting.Options!,
            ThemeSettingType.Switch => ["true", "false"],
            _ => new[] { setting.Min, setting.Max }
                .OfType<int>()
                .Select(bound => bound.ToString(CultureInfo.InvariantCulture)),
        };

    private static SampleFault? FindFailure(SamplePage sample, Theme theme) =>
        ListFaults([sample], theme).Find(fault => fault.Kind != FaultKind.Omits);

    // Ends at the first page that readers would not get, because a slow theme would take minutes for them all.
    private static List<SampleFault> ListFaults(IEnumerable<SamplePage> samples, Theme theme)
    {
        var faults = new List<SampleFault>();
        foreach (var sample in samples)
        {
            var missing = new List<string>();
            var omitted = new List<string>();
            try
            {
                Render(sample, theme with { OnMissingPart = missing.Add, OnOmittedPart = omitted.Add });
            }
            catch (TemplateException exception)
            {
                return [.. faults, new(sample, FaultKind.Fails, exception.Message)];
            }
            if (missing is [var message, ..])
                return [.. faults, new(sample, FaultKind.Misleads, message)];
            faults.AddRange(omitted.Select(part => new SampleFault(sample, FaultKind.Omits, part)));
        }
        return faults;
    }

    private static PageChecker Read(SamplePage sample, Theme theme)
    {
        try
        {
            return new(sample, Encoding.UTF8.GetString(Render(sample, theme)));
        }
        catch (TemplateException exception)
        {
            var fault = new SampleFault(sample, FaultKind.Fails, exception.Message);
            throw new TemplateException(fault.Describe(), exception);
        }
    }

    private static byte[] Render(SamplePage sample, Theme theme, int attempt = 1)
    {
        try
        {
            var page = PageLayout.Render(sample.Context with { Theme = theme }, sample.Page);
            if (page.Length > MaxSampleBytes)
                throw new TemplateException($"templates/{sample.Template}.liquid: the page is larger than 1 MB.");
            return page;
        }
        catch (TemplateException exception) when (exception.IsTimeout && attempt < Attempts)
        {
            // The machine may have been busy, or compiling the code of a filter.
            return Render(sample, theme, attempt + 1);
        }
    }
}
