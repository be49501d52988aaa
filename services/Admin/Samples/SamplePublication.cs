using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Settings;

namespace Broadsheet.Admin.Samples;

/// <summary>
/// Finds and deletes the files that <see cref="PublicationFile.CreateIfFirstStart"/> wrote, unless they were edited.
/// </summary>
internal sealed class SamplePublication(IConfiguration configuration)
{
    private const string Prefix = "sample/";

    private static readonly JsonDocumentOptions Lenient = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    // A real publication may well have the sample's values in these.
    private static readonly string[] NeutralFields = ["language", "timeZone"];

    private readonly string folder = Path.GetDirectoryName(PublicationFile.GetPath(configuration))!;

    /// <summary>Whether files were deleted that other processes have read at their start.</summary>
    public bool NeedsRestart { get; private set; }

    /// <summary>The files that would go and those that would stay.</summary>
    public SampleReport Inspect()
    {
        var present = typeof(SamplePublication)
            .Assembly.GetManifestResourceNames()
            .Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Select(name => name[Prefix.Length..])
            .Where(name => File.Exists(GetPath(name)))
            // The main file is deleted first, because the site does not start while it names a missing photograph.
            .OrderBy(name => (name != PublicationFile.FileName, name))
            .ToList();
        var edited = present.Where(name => !IsUnchanged(name)).ToList();
        var settings = edited.Contains(PublicationFile.FileName)
            ? TextFile.Read(GetPath(PublicationFile.FileName))
            : "";
        var kept = present.FindAll(name =>
            edited.Contains(name) || settings.Contains(Path.GetFileName(name), StringComparison.Ordinal)
        );
        return new SampleReport
        {
            Files = [.. present.Except(kept)],
            KeptFiles = kept,
            SampleFields = [.. FindSampleFields(Parse(settings, Lenient)).Except(NeutralFields)],
            NeedsRestart = NeedsRestart,
        };
    }

    /// <summary>Deletes the unchanged files. Status 409: their folder is read-only.</summary>
    public Result<SampleReport> Remove()
    {
        var report = Inspect();
        try
        {
            foreach (var name in report.Files)
            {
                // A start with samples fills an empty folder again.
                Directory.CreateDirectory(GetPath("pages"));
                File.Delete(GetPath(name));
                if (name == PublicationFile.FileName)
                    PublicationFile.Forget(configuration);
                NeedsRestart = configuration.GetConnectionString("RabbitMQ") is { Length: > 0 };
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return new Problem(
                $"The sample articles are removed, but the site cannot delete files in {folder}. "
                    + $"Delete these, then restart it: {string.Join(", ", Inspect().Files)}.",
                StatusCodes.Status409Conflict
            ).WithCode("site.samples", ("folder", folder), ("files", string.Join(", ", Inspect().Files)));
        }
        return report with { NeedsRestart = NeedsRestart };
    }

    private bool IsUnchanged(string name)
    {
        if (name != PublicationFile.FileName)
            return File.ReadAllBytes(GetPath(name)).SequenceEqual(ReadSample(name));
        // The first release's file has no authors.
        var own = Parse(TextFile.Read(GetPath(name)), default);
        return FindSampleFields(own).Count() == own.Count
            && ReadSampleSettings().All(field => field.Key == "authors" || own.ContainsKey(field.Key));
    }

    private static IEnumerable<string> FindSampleFields(JsonObject own) =>
        ReadSampleSettings()
            .Where(field =>
                JsonNode.DeepEquals(field.Value, own[field.Key])
                || (field.Key == "rights" && own[field.Key]?.ToString() == FixedSettings.FormerSampleRights)
                || (field.Key == "sections" && JsonNode.DeepEquals(RemoveLast(field.Value!), own[field.Key]))
            )
            .Select(field => field.Key);

    // The file of earlier releases lacks the last section.
    private static JsonArray RemoveLast(JsonNode sections) =>
        [.. sections.AsArray().SkipLast(1).Select(section => section?.DeepClone())];

    private static JsonObject ReadSampleSettings() =>
        Parse(Encoding.UTF8.GetString(ReadSample(PublicationFile.FileName)), default);

    // A file that cannot be read counts as edited.
    private static JsonObject Parse(string json, JsonDocumentOptions options)
    {
        try
        {
            options.AllowDuplicateProperties = false;
            return JsonNode.Parse(json, documentOptions: options) as JsonObject ?? [];
        }
        catch (JsonException)
        {
            return [];
        }
    }

    private static byte[] ReadSample(string name)
    {
        using var stream = typeof(SamplePublication).Assembly.GetManifestResourceStream(Prefix + name)!;
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return content;
    }

    private string GetPath(string name) => Path.Combine(folder, name);
}
