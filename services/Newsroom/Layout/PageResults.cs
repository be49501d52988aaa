using Broadsheet.Api.Retries;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Newsroom.Layout;

/// <summary>The responses of pages and scripts.</summary>
internal static class PageResults
{
    /// <summary>Renders a Razor component. The properties of an anonymous object are its parameters.</summary>
    public static IResult Render<T>(object? parameters = null, int status = StatusCodes.Status200OK)
        where T : IComponent
    {
        var page = new RazorComponentResult<T>(parameters ?? new { })
        {
            StatusCode = status,
            PreventStreamingRendering = true,
        };
        return status == StatusCodes.Status200OK ? FormResults.Keep(page) : page;
    }

    /// <summary>Renders a page with a form. Its parameter <c>Error</c> gets the message of the problem.</summary>
    public static IResult RenderForm<T>(object parameters, Problem? problem)
        where T : IComponent
    {
        if (problem is null)
            return Render<T>(parameters);
        return new RejectedForm(problem, message => new RazorComponentResult<T>(
            new RouteValueDictionary(parameters) { ["Error"] = message }
        )
        {
            StatusCode = problem.Status,
            PreventStreamingRendering = true,
        });
    }

    /// <summary>A page that explains a problem, with its status. That of an outage keeps the form.</summary>
    public static IResult Error(Problem problem) =>
        new RejectedForm(problem, message =>
            problem.Status == StatusCodes.Status503ServiceUnavailable
                ? new RetryResult(message, problem.Status)
                : Render<ErrorPage>(new { message }, problem.Status)
        );

    /// <summary>The problem as JSON (RFC 9457).</summary>
    public static IResult ToResult(this Problem problem) =>
        TypedResults.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields());

    /// <summary>The value as JSON, or the problem.</summary>
    public static IResult ToResult<T>(this Result<T> result)
        where T : class => result.Ok ? TypedResults.Ok(result.Value) : result.Problem.ToResult();
}
