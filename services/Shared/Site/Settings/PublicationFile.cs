using System.Text;
using System.Text.Json;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Settings;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Site.Settings;

/// <summary>
/// Reads <c>publication.json</c>, the file with the publication's name, sections and design. It is in the folder that
/// is configured as <c>Publication</c>, by default the data folder. Its members are those of <see cref="SiteOptions"/>.
/// The environment and the command line (<c>Site__Name</c>) take precedence.
/// </summary>
public static class PublicationFile
{
    /// <summary>The file's name.</summary>
    public const string FileName = "publication.json";

    internal const string SectionPrefix = "Site:";

    private const string PhotoFolder = "authors";

    private const string PageFolder = "pages";
    private const string RootFolder = "root";

    // Members that name a file or folder, which is looked for beside the publication's file.
    private static readonly string[] FileSettings =
    [
        nameof(SiteOptions.Logo),
        nameof(SiteOptions.Icon),
        nameof(SiteOptions.Pages),
        nameof(SiteOptions.RootFiles),
    ];

    /// <summary>The path of the file, whether it exists or not.</summary>
    public static string GetPath(IConfiguration configuration) =>
        Path.Combine(
            configuration["Publication"] is { Length: > 0 } folder
                ? Path.GetFullPath(folder)
                : DataFolder.FromConfiguration(configuration).Root,
            FileName
        );

    /// <summary>Adds the file, if it exists, and the folders beside it, with the lowest precedence.</summary>
    /// <exception cref="InvalidDataException">The file is not JSON, or a member is unknown or of the wrong type. The
    /// message names it.</exception>
    public static void AddPublication(this IConfigurationManager configuration)
    {
        var path = GetPath(configuration);
        var settings = File.Exists(path)
            ? ReadSettings(path)
            : new Dictionary<string, string?>(StringComparer.OrdinalIgnoreCase);
        configuration.Sources.Insert(0, new SettingsFile(FileName, SectionPrefix, AddFolders(settings, path)));
    }

    /// <summary>Takes the values of a file that has been deleted out of the configuration.</summary>
    public static void Forget(IConfiguration configuration)
    {
        foreach (var file in ((IConfigurationRoot)configuration).Providers.OfType<SettingsFile>())
            file.Replace(AddFolders(new(StringComparer.OrdinalIgnoreCase), GetPath(configuration)));
    }

    /// <summary>
    /// At a first start that shows samples: writes a file to begin with, the photographs that it names and some pages,
    /// unless there is one.
    /// </summary>
    public static void CreateIfFirstStart(IConfiguration configuration, string example)
    {
        var path = GetPath(configuration);
        if (
            File.Exists(path)
            || (
                Directory.Exists(Path.GetDirectoryName(path))
                && Directory.EnumerateFileSystemEntries(Path.GetDirectoryName(path)!).Any()
            )
        )
            return;
        DataFolder.CreateFolder(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, File.ReadAllText(example));
        foreach (var folder in new[] { PhotoFolder, PageFolder })
        {
            var source = Path.Combine(Path.GetDirectoryName(example)!, folder);
            if (!Directory.Exists(source))
                continue;
            var target = Directory.CreateDirectory(Path.Combine(Path.GetDirectoryName(path)!, folder)).FullName;
            foreach (var file in Directory.EnumerateFiles(source))
                File.Copy(file, Path.Combine(target, Path.GetFileName(file)));
        }
    }

    /// <summary>Whether a setting, given by its full name, is the path of a file or folder.</summary>
    public static bool NamesFile(string setting) =>
        FileSettings.Any(name => setting.Equals(SectionPrefix + name, StringComparison.OrdinalIgnoreCase))
        || (
            setting.StartsWith(SectionPrefix + nameof(SiteOptions.Authors) + ":", StringComparison.OrdinalIgnoreCase)
            && setting.EndsWith(":" + nameof(AuthorOptions.Photo), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>The settings in the file, by their full names.</summary>
    public static Dictionary<string, string?> ReadSettings(string path)
    {
        // A file that is not Unicode is in the code page of the language that it names.
        var language = Parse(path, TextFile.Read(path))[nameof(SiteOptions.Language)];
        var file = Parse(path, TextFile.Read(path, language));
        var settings = file.AsEnumerable()
            .Where(setting => setting.Value is not null)
            .ToDictionary(
                setting => SectionPrefix + setting.Key,
                setting => setting.Value,
                StringComparer.OrdinalIgnoreCase
            );
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        foreach (var (name, value) in settings.ToList())
            if (NamesFile(name) && value is { Length: > 0 })
                settings[name] = Path.Combine(folder, value);
        return settings;
    }

    private static Dictionary<string, string?> AddFolders(Dictionary<string, string?> settings, string path)
    {
        var folder = Path.GetDirectoryName(path)!;
        settings.TryAdd(SectionPrefix + nameof(SiteOptions.Pages), Path.Combine(folder, PageFolder));
        settings.TryAdd(SectionPrefix + nameof(SiteOptions.RootFiles), Path.Combine(folder, RootFolder));
        return settings;
    }

    private static IConfigurationRoot Parse(string path, string text)
    {
        try
        {
            using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
            var file = new ConfigurationBuilder().AddJsonStream(stream).Build();
            file.Get<SiteOptions>(options => options.ErrorOnUnknownConfiguration = true);
            return file;
        }
        catch (Exception exception)
            when (exception is InvalidOperationException or FormatException or JsonException or InvalidDataException)
        {
            var problems = JsonSettingsCheck
                .FindProblems(text, typeof(SiteOptions))
                .DefaultIfEmpty(exception.GetBaseException().Message)
                .Select(problem => $"{path}, {problem}{Environment.NewLine}");
            throw new InvalidDataException(string.Concat(problems) + "See docs/reference/publication.md.", exception);
        }
    }
}
