using System.CommandLine;

namespace Broadsheet.Tool;

/// <summary><c>broadsheet rebuild</c>: makes search or the pages read all articles from Storage again.</summary>
internal static class RebuildCommand
{
    public static Command Create()
    {
        var target = new Argument<string>("TARGET") { Description = "search or pages" };
        target.AcceptOnlyFromAmong("search", "pages");
        return new Command("rebuild", "Rebuild the search index or the pages from the articles in Storage")
        {
            target,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                await site.PostAsync($"/api/rebuild/{parsed.GetValue(target)}", null, cancellation);
                Console.WriteLine(
                    "The rebuild has begun. The site keeps answering, and the log says when all articles were read."
                );
                return 0;
            }
        );
    }
}
