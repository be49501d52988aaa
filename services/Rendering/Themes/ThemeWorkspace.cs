using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Themes;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Themes;

/// <summary>The theme in a designer's folder, which is read again when a file has changed.</summary>
internal sealed class ThemeWorkspace(IOptions<RenderingOptions> options)
{
    private readonly Lock gate = new();
    private volatile ThemePackage? package;
    private IReadOnlyList<string> errors = [];
    private string? stamp;

    public bool IsEnabled => !string.IsNullOrEmpty(options.Value.ThemeFolder);

    /// <summary>The last state of the folder that could be parsed; null if there is none.</summary>
    public Theme? Theme { get; private set; }

    public ThemePackage? Find(string id) => package is { } known && known.Version.Id == id ? known : null;

    /// <summary>Catches up with the folder, and returns its errors.</summary>
    public IReadOnlyList<string> Refresh()
    {
        lock (gate)
        {
            var current = ThemeFolder.ReadStamp(options.Value.ThemeFolder!);
            if (current != stamp || errors.Count > 0)
                errors = Load();
            stamp = current;
            return errors;
        }
    }

    private IReadOnlyList<string> Load()
    {
        var read = ThemeFolder.Read(options.Value.ThemeFolder!);
        if (!read.Ok)
            return [read.Problem.Detail];
        try
        {
            package = read.Value;
            Theme = new(read.Value.Version, read.Value.Files) { IsInDevelopment = true };
            return NameChecker.Check(Theme).Errors;
        }
        catch (TemplateException exception)
        {
            return [exception.Message];
        }
    }
}
