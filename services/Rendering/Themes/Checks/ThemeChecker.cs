using System.Diagnostics;
using System.Globalization;
using System.Text;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>
/// Checks a theme before readers get it: its syntax, names and assets, and then sample pages of every kind.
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

    public static ThemeReport Check(ThemePackage package)
    {
        var markup = MarkupChecker.Check(package);
        List<string> errors = [.. markup.Errors];
        List<string> warnings = [.. package.Warnings, .. markup.Warnings, .. DarkColourChecker.ListWarnings(package)];
        try
        {
            var theme = new Theme(package.Version, package.Files) { TimeLimit = TimeLimit };
            var names = NameChecker.Check(theme);
            errors.AddRange(names.Errors);
            warnings.AddRange(names.Warnings);
            if (names.Errors is [])
            {
                var main = ThemeSamples.ListMain(theme);
                CheckMain(theme, main, errors, warnings);
                if (errors is [])
                    CheckVariants(theme, main, errors, warnings);
            }
        }
        catch (TemplateException exception)
        {
            errors.Add(exception.Message);
        }
        return new([.. errors.Distinct().Take(MaxFindings)], [.. warnings.Distinct().Take(MaxFindings)]);
    }

    /// <summary>The first failure that some settings cause. One that the defaults have too is not theirs.</summary>
    internal static ThemeReport CheckSettings(ThemeTrial trial)
    {
        var theme = new Theme(trial.Version, trial.Templates) { TimeLimit = TimeLimit };
        var main = ThemeSamples.ListMain(theme);
        foreach (var sample in main.Concat(ThemeSamples.ListKinds(theme, main)))
            if (
                FindFailure(sample, theme with { TrialSettings = trial.Settings }) is { } failure
                && FindFailure(sample, theme) is null
            )
                return new([failure], []);
        return new([], []);
    }

    private static void CheckMain(Theme theme, List<SamplePage> samples, List<string> errors, List<string> warnings)
    {
        var hasMenu = false;
        var hasSignup = false;
        foreach (var plain in samples)
        {
            var sample = plain with { Page = PageChecker.MarkComponents(plain.Page) };
            var missing = new List<string>();
            var page = Read(sample, theme with { OnMissingPart = missing.Add });
            // The parsed page gives the more exact message for the same fault.
            var found = page.ListErrors(Read(sample, Theme.BuiltIn)).ToList();
            errors.AddRange(found is [] ? missing : found);
            warnings.AddRange(page.ListWarnings());
            hasMenu |= page.HasMenu;
            hasSignup |= page.HasSignup;
        }
        if (!hasMenu)
            warnings.Add("templates/layout.liquid: without site.menu, the menu links in the settings do nothing.");
        if (!hasSignup)
            warnings.Add("templates/layout.liquid: without {{ page.signup }}, no page offers the newsletters.");
        foreach (var front in new[] { "home", "list" })
            if (theme.GetLayouts(front).Count == 0)
                warnings.Add($"templates/{front}.liquid: without {front}.blocks, editors cannot add blocks here.");
    }

    private static void CheckVariants(Theme theme, List<SamplePage> main, List<string> errors, List<string> warnings)
    {
        var kinds = ThemeSamples.ListKinds(theme, main);
        if (FindFailure(kinds, theme) is { } fault)
        {
            errors.Add(fault);
            return;
        }
        var start = Stopwatch.GetTimestamp();
        var tried = 0;
        foreach (var (key, setting) in theme.Version.Manifest.Settings)
        foreach (var value in ListValues(setting).Except([setting.Choose(null)]))
        {
            tried++;
            if (tried > AlwaysTried && Stopwatch.GetElapsedTime(start) > TimeForOptions)
            {
                warnings.Add($"{ThemeManifest.FileName}: there was no time to try all values, from {key} on.");
                return;
            }
            if (FindFailure(main.Concat(kinds), theme with { TrialSettings = new() { [key] = value } }) is { } failure)
                errors.Add($"{failure} The setting {key} was {value}.");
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

    private static string? FindFailure(IEnumerable<SamplePage> samples, Theme theme) =>
        samples.Select(sample => FindFailure(sample, theme)).FirstOrDefault(failure => failure is not null);

    private static string? FindFailure(SamplePage sample, Theme theme)
    {
        try
        {
            Render(sample, theme);
            return null;
        }
        catch (TemplateException exception)
        {
            return exception.Message;
        }
    }

    private static PageChecker Read(SamplePage sample, Theme theme) =>
        new(sample, Encoding.UTF8.GetString(Render(sample, theme)));

    private static byte[] Render(SamplePage sample, Theme theme, int attempt = 1)
    {
        try
        {
            var page = PageLayout.Render(sample.Context with { Theme = theme }, sample.Page);
            if (page.Length > MaxSampleBytes)
                throw new TemplateException($"templates/{sample.Template}.liquid: the page is larger than 1 MB.");
            return page;
        }
        catch (TemplateException exception)
        {
            // The machine may have been busy, or compiling the code of a filter.
            if (exception.IsTimeout && attempt < Attempts)
                return Render(sample, theme, attempt + 1);
            throw new TemplateException(
                $"{exception.Message.TrimEnd('.')}. It failed on {sample.Description}.",
                exception
            );
        }
    }
}
