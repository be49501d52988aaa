using System.Text.Json;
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
internal static class ProblemDetailsRegistration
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
        if (status < StatusCodes.Status500InternalServerError && ProblemFields.FindField(problem.Detail) is { } field)
            problem.Extensions.TryAdd(ProblemFields.Field, field);
    }

    private static string NameStatus(int status) =>
        JsonNamingPolicy.CamelCase.ConvertName(
            string.Concat(ReasonPhrases.GetReasonPhrase(status).Where(char.IsLetter))
        );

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
