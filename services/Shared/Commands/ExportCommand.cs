using System.CommandLine;
using System.Text;
using System.Text.Json;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet export</c>: writes every article as JSON lines, or the whole site for WordPress.</summary>
internal static class ExportCommand
{
    public static Command Create()
    {
        var file = new Argument<string?>("FILE")
        {
            Description =
                "File to write, or a new folder for wxr; without it, the standard output (a tar file for wxr)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var format = new Option<string>("--format")
        {
            Description =
                "ndjson: the current version of every article. wxr: the site for WordPress, with media and lists",
            DefaultValueFactory = _ => "ndjson",
        }.AcceptOnlyFromAmong("ndjson", "wxr");
        var partSize = new Option<int?>("--part-size")
        {
            Description = "Largest size of a WXR file; 15 by default",
            HelpName = "MB",
        };
        return new Command("export", "Write every article as JSON lines (NDJSON), or the whole site for WordPress")
        {
            file,
            format,
            partSize,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                if (parsed.GetValue(format) == "wxr")
                {
                    var receiver = new SiteExportReceiver(site, parsed.GetValue(file), parsed.GetValue(partSize));
                    return await receiver.RunAsync(parsed.GetValue(GlobalOptions.Json), cancellation);
                }
                if (parsed.GetValue(partSize) is not null)
                    throw new CommandException("--part-size is for --format wxr only.");
                using var response = await site.SendAsync(HttpMethod.Get, "/api/backup/articles", null, cancellation);
                using var lines = new StreamReader(await response.Content.ReadAsStreamAsync(cancellation));
                await using var output = parsed.GetValue(file) is { } path
                    ? File.Create(path)
                    : Console.OpenStandardOutput();
                var (count, progress) = (0, new ProgressLine());
                while (await lines.ReadLineAsync(cancellation) is { } line)
                {
                    using var record = JsonDocument.Parse(line);
                    var article = record
                        .RootElement.GetProperty("versions")
                        .EnumerateArray()
                        .Last()
                        .GetProperty("article");
                    await output.WriteAsync(Encoding.UTF8.GetBytes(article.GetRawText() + "\n"), cancellation);
                    progress.Show($"{Output.Count(++count, "article")} written");
                }
                progress.Clear();
                Console.Error.WriteLine($"{Output.Count(count, "article")} exported.");
                // Without a file, the articles themselves are the JSON on the standard output.
                if (parsed.GetValue(GlobalOptions.Json) && parsed.GetValue(file) is not null)
                    Output.WriteAsJson(new { articles = count });
                return 0;
            }
        );
    }
}
