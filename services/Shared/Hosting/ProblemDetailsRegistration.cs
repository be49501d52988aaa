using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Hosting;

/// <summary>
/// Answers errors with problem details (RFC 9457). Each has a code and a sentence that says what to do,
/// also where the framework
/// answers.
/// </summary>
internal static partial class ProblemDetailsRegistration
{
    public static void AddProblems(this IServiceCollection services)
    {
        services.AddExceptionHandler<OutageHandler>();
        services.AddProblemDetails(options =>
            options.CustomizeProblemDetails = context => Complete(context.ProblemDetails)
        );
    }

    private static void Complete(ProblemDetails problem)
    {
        problem.Detail ??= Advice(problem.Status);
        if (problem.Status is not { } status)
            return;
        problem.Extensions.TryAdd(ProblemFields.Code, ProblemFields.FindGeneralCode(status) ?? NameStatus(status));
        if (
            status < StatusCodes.Status500InternalServerError
            && FieldPrefix().Match(problem.Detail ?? "") is { Success: true } prefix
        )
            problem.Extensions.TryAdd(ProblemFields.Field, prefix.Value);
    }

    private static string NameStatus(int status) =>
        JsonNamingPolicy.CamelCase.ConvertName(
            string.Concat(ReasonPhrases.GetReasonPhrase(status).Where(char.IsLetter))
        );

    // A problem with one field begins with its path and a colon: "pictures[0].alt: give at most…".
    [GeneratedRegex(@"^([a-z][\w.\[\]]{0,100}|If-Match)(?=: )", RegexOptions.None, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex FieldPrefix();

    private static string? Advice(int? status) =>
        status switch
        {
            StatusCodes.Status400BadRequest =>
                "The request cannot be read. /api/openapi.json describes the requests of the API.",
            StatusCodes.Status404NotFound =>
                "There is nothing at this address. /api/openapi.json lists the addresses of the API.",
            StatusCodes.Status405MethodNotAllowed =>
                "This address does not allow this method. The header Allow lists the methods that it allows.",
            StatusCodes.Status413PayloadTooLarge => "The body is too large. Send it in smaller parts.",
            StatusCodes.Status415UnsupportedMediaType =>
                "This address does not accept this media type. /api/openapi.json lists the media types that it accepts.",
            StatusCodes.Status500InternalServerError =>
                "The site failed to handle the request. Try again. If it fails again, look for this traceId in the log.",
            StatusCodes.Status503ServiceUnavailable => "A part of the site is down. Try again in a few seconds.",
            _ => null,
        };
}
