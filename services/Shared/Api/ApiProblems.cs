using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Api;

/// <summary>Responses that several modules give.</summary>
public static class ApiProblems
{
    /// <summary>The answer for an article that was never accepted.</summary>
    public static ProblemHttpResult ArticleNotFound(string id) =>
        TypedResults.Problem(
            $"No article {id} has been accepted. Its id is in the answer to the request that sent it.",
            statusCode: StatusCodes.Status404NotFound
        );
}
