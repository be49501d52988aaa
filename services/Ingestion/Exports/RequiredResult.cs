using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Exports;

/// <summary>Ends an export when a service does not answer, because half an export must not pass for a whole.</summary>
internal static class RequiredResult
{
    public static T GetOrThrow<T>(this Result<T> result)
        where T : class => result.Ok ? result.Value : throw new HttpRequestException(result.Problem.Detail);
}
