using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.Live;

/// <summary>Lets writers post to single live blogs. They can add posts, and edit their own.</summary>
internal sealed class LiveWriters(
    DocumentCollection<Person> people,
    PeopleDirectory directory,
    IngestionClient api,
    AuditLog audit,
    Actor actor,
    UiText text
)
{
    // The oldest of a person's blogs have long ended.
    private const int MostBlogs = 100;

    /// <summary>Allows or forbids a person to post to a blog that the actor reaches.</summary>
    public async Task<Problem?> SetAsync(string articleId, string personId, bool isAllowed)
    {
        if (!actor.MayApprove)
            return new(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        var blog = await api.Articles.FindWithContentAsync(articleId);
        if (blog.Value?.ReadArticle() is not { } article)
            return blog.Problem;
        if (await people.FindAsync(personId, default) is not { } person)
            return new(text["people.unknown"], StatusCodes.Status404NotFound);
        if (isAllowed && article.Kind != ArticleKind.Live)
            return new(text["live.notLive"]);
        if (isAllowed && !directory.CreateActor(person).Reaches(blog.Value.ReadSectionPath()!))
            return new(text["live.writerSection"]);
        await people.EditAsync(personId, known =>
        {
            var others = known.LiveBlogs.Except([articleId]);
            return known with { LiveBlogs = [.. isAllowed ? others.Append(articleId).TakeLast(MostBlogs) : others] };
        });
        await audit.RecordAsync(
            actor,
            isAllowed ? "live.writerAdded" : "live.writerRemoved",
            person.Name,
            $"/newsroom/live/{articleId}"
        );
        return null;
    }
}
