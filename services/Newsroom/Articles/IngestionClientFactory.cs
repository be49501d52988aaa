using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Articles;

/// <summary>Creates clients that call the public API with the rights of an actor, and answer in its language.</summary>
internal sealed class IngestionClientFactory(
    IHttpClientFactory clients,
    TimeProvider time,
    ServiceForwarder forwarder,
    IConfiguration configuration,
    HttpContext context,
    UiText text
)
{
    private static readonly (Permissions Permission, string Scope)[] Scopes =
    [
        (Permissions.Read, KeyScope.Read),
        (Permissions.Publish, KeyScope.Write),
        (Permissions.Kill, KeyScope.Kill),
        (Permissions.Administer, KeyScope.Operate),
    ];

    /// <summary>A client for an actor; by default for that of the request, which need not be known yet.</summary>
    /// <param name="actor">The actor.</param>
    /// <param name="scope">A feature's own scope, for a client whose pages have checked the person's role.</param>
    public IngestionClient Create(Actor? actor = null, string? scope = null)
    {
        return new(
            clients,
            time,
            forwarder,
            new(
                request => Authorize(request, GetActor(), scope),
                problem => Explain(problem, GetActor()),
                context.RequestAborted
            )
        );

        Actor GetActor() => actor ?? context.Features.Get<Actor>()!;
    }

    private void Authorize(HttpRequestMessage request, Actor actor, string? scope)
    {
        var ownKey = ServiceToken.DeriveNewsroomKey(configuration);
        request.Headers.TryAddWithoutValidation("Authorization", actor.Authorization ?? $"Bearer {ownKey}");
        actor.Person?.WriteTo(request);
        if (actor.Authorization is not null)
        {
            request.Headers.TryAddWithoutValidation(ApiAudit.NewsroomHeader, ownKey);
            return;
        }
        var granted = Scopes.Where(pair => actor.May(pair.Permission)).Select(pair => pair.Scope);
        new OnBehalfOf(
            actor.Name,
            string.Join(' ', scope is null ? granted : granted.Append(scope)),
            actor.Sections
        ).WriteTo(request);
    }

    private Problem Explain(Problem problem, Actor? actor)
    {
        ActJournal.NoteProblem(context, problem.Code);
        if (problem == IngestionClient.Unavailable)
            return problem with { Detail = text["error.down"] };
        // The API speaks of keys. A person's role was checked before, so the section is the reason.
        if (problem.Status == StatusCodes.Status403Forbidden && actor is { Authorization: null, Sections: not null })
            return problem with { Detail = text["error.section"] };
        // A program gets the English detail and the code.
        return actor?.Authorization is null ? text.Translate(problem) : problem;
    }
}
