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

    private const int Attempts = 3;

    public static ThemeReport Check(ThemePackage package)
    {
        var markup = MarkupChecker.Check(package);
        List<string> errors = [.. markup.Errors];
        List<string> warnings = [.. package.Warnings, .. markup.Warnings];
        try
        {
            var theme = new Theme(package.Version, package.Files) { TimeLimit = TimeLimit };
            var names = NameChecker.Check(theme);
            errors.AddRange(names.Errors);
            warnings.AddRange(names.Warnings);
            foreach (var plain in names.Errors is [] ? SamplePages.List() : [])
            {
                var sample = plain with { Page = PageChecker.MarkComponents(plain.Page) };
                var builtIn = Render(sample, Theme.BuiltIn);
                var page = Render(sample, theme);
                errors.AddRange(page.ListErrors(builtIn));
                warnings.AddRange(page.ListWarnings());
            }
        }
        catch (TemplateException exception)
        {
            errors.Add(exception.Message);
        }
        return new([.. errors.Distinct().Take(MaxFindings)], [.. warnings.Distinct().Take(MaxFindings)]);
    }

    private static PageChecker Render(SamplePage sample, Theme theme, int attempt = 1)
    {
        try
        {
            var page = PageLayout.Render(sample.Context with { Theme = theme }, sample.Page);
            if (page.Length > MaxSampleBytes)
                throw new TemplateException($"templates/{sample.Template}.liquid: the page is larger than 1 MB.");
            return new(sample, Encoding.UTF8.GetString(page));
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
