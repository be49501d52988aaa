using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Newsroom.Live;

/// <summary>The pages of live blogs, and the endpoints of their script.</summary>
internal static class LiveRoutes
{
    private const int MaxRequestBytes = 1_000_000;

    private const string AllowDescription =
        "The writer can then add posts in the newsroom, and edit their own. The response is 400 if the article is no "
        + "live blog, or is outside the person's sections.";

    private const string ForbidDescription =
        "Their posts stay. The request also succeeds if they could not post there.";

    public static void AddLiveBlogs(this WebApplicationBuilder builder) =>
        builder.Services.AddScoped<LiveBlogEditor>().AddScoped<LiveWriters>();

    public static void MapLiveBlogs(this IEndpointRouteBuilder routes, RouteGroupBuilder pages)
    {
        MapWriters(routes, pages);
        var posting = pages.MapGroup("").Require(Permissions.Write).AddEndpointFilter(AdmitAsync);
        posting.MapGet("/live", ShowListAsync);
        posting.MapGet("/live/{id:length(16)}", ShowBlogAsync);
        var blog = posting
            .MapGroup("/api/live/{id:length(16)}")
            .WithMetadata(new RequestSizeLimitAttribute(MaxRequestBytes));
        blog.MapGet("", ShowPostsAsync);
        blog.MapPost("/end", async (string id, LiveBlogEditor editor) =>
                (await editor.SetEndedAsync(id, true)).ToResult()
            )
            .Require(Permissions.Publish);
        blog.MapPost("/reopen", async (string id, LiveBlogEditor editor) =>
                (await editor.SetEndedAsync(id, false)).ToResult()
            )
            .Require(Permissions.Publish);
        blog.MapPost("/posts", async (string id, PostForm form, LiveBlogEditor editor) =>
            (await editor.AddAsync(id, form)).ToResult()
        );

        var one = blog.MapGroup("/posts/{post:length(16)}");
        one.MapGet("", async (string id, string post, LiveBlogEditor editor) =>
            (await editor.FindPostAsync(id, post)).ToResult()
        );
        one.MapPatch("", async (string id, string post, PostForm form, LiveBlogEditor editor) =>
                (await editor.EditAsync(id, post, form)).ToResult()
            )
            .AllowDiskReserve();
        one.MapDelete("", async (string id, string post, int revision, LiveBlogEditor editor) =>
                (await editor.WithdrawAsync(id, post, revision)).ToResult()
            )
            .Require(Permissions.Publish);
        one.MapPost("/pin", async (string id, string post, LiveBlogEditor editor) =>
                (await editor.PinAsync(id, post, true)).ToResult()
            )
            .Require(Permissions.Publish);
        one.MapPost("/unpin", async (string id, string post, LiveBlogEditor editor) =>
                (await editor.PinAsync(id, post, false)).ToResult()
            )
            .Require(Permissions.Publish);
        one.MapGet("/view", ShowPostAsync);
    }

    private static void MapWriters(IEndpointRouteBuilder routes, RouteGroupBuilder pages)
    {
        foreach (var isAllowed in (bool[])[true, false])
        {
            routes
                .MapApiGroup("/api/people")
                .MapMethods(
                    "/{person}/live-blogs/{id}",
                    [isAllowed ? HttpMethods.Put : HttpMethods.Delete],
                    async (string person, string id, LiveWriters writers) =>
                        (await writers.SetAsync(id, person, isAllowed))?.ToResult() ?? Results.NoContent()
                )
                .Require(Permissions.Publish)
                .WithSummary(
                    isAllowed ? "Let a writer post to one live blog" : "Stop a writer from posting to a live blog"
                )
                .WithDescription(isAllowed ? AllowDescription : ForbidDescription)
                .Produces(204)
                .ProducesProblem(404);
            pages
                .MapPost(
                    "/live/{id:length(16)}/writers" + (isAllowed ? "" : "/remove"),
                    async (string id, IFormCollection form, LiveWriters writers) =>
                        await writers.SetAsync(id, form["person"].ToString(), isAllowed) is { } problem
                            ? PageResults.Error(problem)
                            : Results.Redirect($"/newsroom/live/{id}")
                )
                .AllowDiskReserve()
                .Require(Permissions.Publish);
        }
    }

    // Admits editors, and writers to the blogs that an editor has opened to them.
    private static async ValueTask<object?> AdmitAsync(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        var context = call.HttpContext;
        var (actor, id) = (context.Features.Get<Actor>()!, context.GetRouteValue("id") as string);
        if (actor.May(Permissions.Publish) || actor.LiveBlogs.Any(blog => id is null || blog == id))
            return await next(call);
        var text = context.RequestServices.GetRequiredService<UiText>();
        var refusal = new Problem(text["live.needsLeave"], StatusCodes.Status403Forbidden);
        return context.IsScriptRequest() ? refusal.ToResult() : PageResults.Error(refusal);
    }

    private static async Task<IResult> ShowListAsync(string? after, LiveBlogEditor editor)
    {
        var list = await editor.ListAsync(after);
        return list.Ok ? PageResults.Render<LiveListPage>(new { List = list.Value }) : PageResults.Error(list.Problem);
    }

    private static async Task<IResult> ShowBlogAsync(string id, string? after, LiveBlogEditor editor)
    {
        var blog = await editor.FindAsync(id);
        var posts = blog.Ok ? await editor.ListPostsAsync(id, after) : blog.Problem;
        return posts.Ok
            ? PageResults.Render<LiveBlogPage>(
                new
                {
                    Blog = blog.Value,
                    Posts = posts.Value,
                    IsOlder = after is not null,
                }
            )
            : PageResults.Error(posts.Problem);
    }

    private static async Task<IResult> ShowPostsAsync(string id, string? after, LiveBlogEditor editor)
    {
        var blog = await editor.FindAsync(id);
        var posts = blog.Ok ? await editor.ListPostsAsync(id, after) : blog.Problem;
        return posts.Ok
            ? PageResults.Render<LivePostRows>(new { Blog = blog.Value, Posts = posts.Value })
            : posts.Problem.ToResult();
    }

    private static async Task<IResult> ShowPostAsync(string id, string post, LiveBlogEditor editor)
    {
        var found = await editor.FindPostAsync(id, post);
        return found.Ok ? PageResults.Render<LivePostView>(new { Post = found.Value }) : found.Problem.ToResult();
    }
}
