using System.CommandLine;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>The options of <c>broadsheet import</c> for exports of WordPress, Ghost and Disqus.</summary>
internal sealed class ExportOptions
{
    private readonly Option<bool> dryRun = new("--dry-run")
    {
        Description = "Read an export and list what would be lost; change nothing",
    };

    private readonly Option<string?> media = new("--media")
    {
        Description = "Copy of the old site's uploads (wp-content or content). Without it, media are downloaded",
        HelpName = "FOLDER",
    };

    private readonly Option<bool?> download = new("--download")
    {
        Description = "Whether to download media that are not in the folder; true by default without --media",
    };

    private readonly Option<string?> oldSite = new("--old-site")
    {
        Description = "URL of the old site, which a Ghost export lacks",
        HelpName = "URL",
    };

    private readonly Option<string?> harmless = new("--harmless")
    {
        Description = "Unknown shortcodes and blocks that hide no text, separated by commas",
        HelpName = "NAMES",
    };

    private readonly Option<string?> routes = new("--routes")
    {
        Description = "Ghost's routes.yaml, or the pattern of its posts' URLs, like /blog/{slug}/",
        HelpName = "FILE",
    };

    private readonly Option<string?> restrictTo = new("--restrict-to")
    {
        Description = "Readers of WordPress's paid posts: members, paid or a tier's id. Without it, they are held",
        HelpName = "LEVEL",
    };

    private readonly Option<bool?> paidPosts = new("--paid-posts")
    {
        Description = "Whether WordPress had paid posts; if so, all posts wait for an editor. A terminal asks for it",
    };

    private readonly Option<string?> comments = new Option<string?>("--comments")
    {
        Description = "Import the comments of WordPress or Disqus: with the posts, or alone if the site has moved",
    }.AcceptOnlyFromAmong("include", "only");

    public void AddTo(Command command)
    {
        foreach (
            var option in new Option[]
            {
                dryRun,
                media,
                download,
                oldSite,
                harmless,
                routes,
                restrictTo,
                paidPosts,
                comments,
            }
        )
            command.Options.Add(option);
    }

    public Choices Read(ParseResult parsed) =>
        parsed.GetValue(media) is { } folder && !Directory.Exists(folder)
            ? throw new CommandException($"--media: there is no folder {folder}. If it is a ZIP file, unpack it.")
            : new(
                parsed.GetValue(dryRun),
                parsed.GetValue(media),
                parsed.GetValue(download),
                parsed.GetValue(oldSite),
                parsed.GetValue(harmless),
                parsed.GetValue(routes) is { } given ? ReadRoutes(given) : null,
                parsed.GetValue(restrictTo),
                parsed.GetValue(comments),
                parsed.GetValue(paidPosts)
            );

    private static string ReadRoutes(string given)
    {
        var text =
            File.Exists(given) ? File.ReadAllText(given)
            : given.Contains('{', StringComparison.Ordinal) ? given
            : throw new CommandException($"--routes: there is no file {given}.");
        var routes = RoutesParameter.Create(text);
        if (!routes.Ok)
            throw new CommandException("--" + routes.Problem.Detail);
        return routes.Value.Length > 0 ? routes.Value : throw new CommandException($"--routes: {given} has no routes.");
    }

    internal sealed record Choices(
        bool IsDryRun,
        string? Media,
        bool? Downloads,
        string? OldSite,
        string? Harmless,
        string? Routes = null,
        string? RestrictTo = null,
        string? Comments = null,
        bool? HasPaidPosts = null
    )
    {
        public bool IsAnyGiven =>
            IsDryRun
            || Downloads is not null
            || HasPaidPosts is not null
            || (Media ?? OldSite ?? Harmless ?? Routes ?? RestrictTo ?? Comments) is not null;
    }
}
