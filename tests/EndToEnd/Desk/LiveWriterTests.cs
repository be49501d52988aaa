using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>An editor lets a writer post to one live blog.</summary>
public sealed class LiveWriterTests(OneProcessSite site)
{
    [Fact, Trait("level", "quick")]
    public async Task A_writer_posts_and_edits_own_posts_only_in_that_blog_and_only_while_allowed()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var (blog, other) = (await CreateBlogAsync(), await CreateBlogAsync());
        Assert.Equal(403, await PostAsync(writer, blog));

        await editor.SubmitAsync($"/newsroom/live/{blog}/writers", ("person", writer.Id));

        Assert.Equal((200, 403), (await PostAsync(writer, blog), await PostAsync(writer, other)));
        Assert.DoesNotContain(other, await writer.GetPageAsync("/newsroom/live"));
        Assert.Contains(writer.Name, await writer.GetPageAsync($"/newsroom/live/{blog}"));
        await PostAsync(editor, blog);
        var posts = await SendAsync(site, $"GET /api/articles/{blog}/posts");
        var own = posts["posts.0.bylines.0.name"] == writer.Name ? 0 : 1;
        Assert.Equal(200, await CallAsync(writer, HttpMethod.Patch, $"{blog}/posts/{posts[$"posts.{own}.id"]}"));
        Assert.Equal(403, await CallAsync(writer, HttpMethod.Patch, $"{blog}/posts/{posts[$"posts.{1 - own}.id"]}"));
        Assert.Equal(403, await CallAsync(writer, HttpMethod.Post, $"{blog}/end"));
        Assert.Equal(204, (await SendAsync(site, $"DELETE /api/people/{writer.Id}/live-blogs/{blog}")).Status);
        Assert.Equal(403, await PostAsync(writer, blog));
    }

    [Fact]
    public async Task Both_people_must_reach_the_section_of_the_blog()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var stranger = await NewsroomClient.CreateAsync(site, "writer", "sport");
        using var sport = await NewsroomClient.CreateAsync(site, "editor", "sport");
        var blog = await CreateBlogAsync();

        using var refused = await sport.PostFormAsync($"/newsroom/live/{blog}/writers", ("person", writer.Id));

        Assert.Equal(403, (int)refused.StatusCode);
        Assert.Equal(400, (await SendAsync(site, $"PUT /api/people/{stranger.Id}/live-blogs/{blog}")).Status);
    }

    private static Task<int> PostAsync(NewsroomClient person, string blog) =>
        CallAsync(person, HttpMethod.Post, $"{blog}/posts");

    private static async Task<int> CallAsync(NewsroomClient person, HttpMethod method, string path)
    {
        var guid = Guid.NewGuid().ToString();
        using var response = await person.SendAsync(
            method,
            "/newsroom/api/live/" + path,
            new
            {
                guid,
                body = $"<p>{guid}</p>",
                revision = 1,
            }
        );
        return (int)response.StatusCode;
    }

    private async Task<string> CreateBlogAsync()
    {
        var story = new TestStory(site);
        await story.PostAsync(new { kind = "Live" });
        return (await story.ReadAsync())["id"]!;
    }
}
