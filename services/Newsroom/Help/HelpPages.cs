using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Guard;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Help;

/// <summary>
/// Serves the manual. It needs no sign-in: it has nothing of the site, and people come to it when they cannot sign in,
/// or from an alert.
/// </summary>
internal sealed class HelpPages(HelpSearch search, FormerSection formerSection, HttpContext context)
{
    public static void Map(RouteGroupBuilder pages)
    {
        var help = pages.MapGroup("/help").AllowAnonymous();
        help.MapGet("/images/{name}", ManualPictures.Serve);
        help.MapGet("/{**path}", (string? path, string? q, HelpPages manual) => manual.ShowAsync(path, q));
    }

    private async Task<IResult> ShowAsync(string? path, string? query)
    {
        if (!string.IsNullOrWhiteSpace(query))
            return PageResults.Render<HelpResultsPage>(new { Words = query, Hits = search.Find(query) });
        // Readers keep their links into a section Newsroom, which may have a page Help.
        if (context.Features.Get<Actor>() is null && await formerSection.FindAsync(context.Request) is { } moved)
            return Results.Redirect(moved);
        var page = EmbeddedManual.Find($"{ManualUrl.Root}/{path}".TrimEnd('/'));
        if (page is not null)
            return PageResults.Render<HelpPage>(new { page });
        var words = Path.ChangeExtension(path, null)!.Replace('/', ' ').Trim();
        return PageResults.Render<HelpResultsPage>(
            new
            {
                words,
                Hits = search.Find(words),
                IsMissingPage = true,
            },
            StatusCodes.Status404NotFound
        );
    }
}
