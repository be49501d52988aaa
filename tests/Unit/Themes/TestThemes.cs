using System.Text;
using Broadsheet.Rendering.Themes;
using Broadsheet.Themes;

namespace Broadsheet.Tests.Unit.Themes;

internal static class TestThemes
{
    public const string Manifest = """{"name":"Test","version":"1","contract":1}""";

    public static byte[] Zip(params (string Path, string Text)[] files) =>
        ThemeZip.Write(
            files
                .DistinctBy(file => file.Path)
                .ToDictionary(file => file.Path, file => Encoding.UTF8.GetBytes(file.Text))
        );

    public static ThemePackage Create(params (string Path, string Text)[] files) =>
        ThemeZip.Read(Zip([.. files, ("theme.json", Manifest)])).Value!;

    public static (string, string) Declare(string fields) => ("theme.json", $"{Manifest[..^1]},{fields}}}");

    public static string ReadBuiltIn(string path) => Encoding.UTF8.GetString(ShippedThemes.BuiltIn.Files[path]);

    /// <summary>A theme of fragments, which may leave out required parts.</summary>
    public static Theme Parse(params (string Path, string Text)[] files)
    {
        var package = Create(files);
        return new(package.Version, package.Files) { TimeLimit = TimeSpan.FromMinutes(1), OnMissingPart = _ => { } };
    }
}
