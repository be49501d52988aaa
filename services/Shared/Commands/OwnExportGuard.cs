using System.Text;
using System.Text.RegularExpressions;

namespace Broadsheet.Commands;

/// <summary>
/// Keeps a file of <c>broadsheet export</c> from being imported into its own site. It has no guids, so each article
/// would be added a second time.
/// </summary>
internal static partial class OwnExportGuard
{
    /// <exception cref="CommandException">The file begins with an article of the site.</exception>
    public static async Task CheckAsync(SiteClient site, string path, CancellationToken cancellation)
    {
        // A pipe can be read only once. A named one has no length, and even opening it would end its writer.
        if (new FileInfo(path).Length == 0)
            return;
        var start = new byte[64];
        await using (var file = File.OpenRead(path))
            if (file.CanSeek)
                await file.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellation);
        if (StoredArticle().Match(Encoding.UTF8.GetString(start)) is not { Success: true } match)
            return;
        try
        {
            await site.GetAsync($"/api/articles/{match.Groups[1].Value}", cancellation);
        }
        // Another site's export, or a key that may not read.
        catch (CommandException exception) when (exception.Status is 403 or 404)
        {
            return;
        }
        throw new CommandException(
            $"{path} is an export of this site, so its articles would be doubled. Nothing was imported. "
                + "To bring earlier data back, use broadsheet restore."
        );
    }

    [GeneratedRegex("""^\{"id":"([0-9a-z]{16})","version":""", RegexOptions.None, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex StoredArticle();
}
