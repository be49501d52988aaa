using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting;

/// <summary>
/// Changes how a call to another service ends. A call has three outcomes: a value and a refusal are returned, and no
/// answer is an <see cref="OutageException"/>. Code that departs from that names one of these methods.
/// </summary>
public static class CallOutcomes
{
    /// <summary>The value of a call that the service has no reason to refuse. A refusal counts as no answer.</summary>
    /// <exception cref="OutageException">The service did not answer, or refused.</exception>
    public static async Task<T> RequireAsync<T>(this Task<Result<T>> call)
        where T : class
    {
        var result = await call;
        return result.Ok ? result.Value : throw new OutageException(result.Problem);
    }

    /// <summary>The value of a lookup; null if the service says that there is none (status 404 or 410).</summary>
    /// <exception cref="OutageException">The service did not answer, or refused for another reason.</exception>
    public static async Task<T?> OrNullIfMissingAsync<T>(this Task<Result<T>> call)
        where T : class
    {
        var result = await call;
        if (result.Ok || result.Problem.Status is StatusCodes.Status404NotFound or StatusCodes.Status410Gone)
            return result.Value;
        throw new OutageException(result.Problem);
    }

    /// <summary>
    /// The value of a read that the caller can do without; null after a refusal or an outage. Null means "unknown", and
    /// must decide nothing.
    /// </summary>
    public static async Task<T?> OrNullIfUnavailableAsync<T>(this Task<Result<T>> call)
        where T : class => (await call.CatchOutageAsync()).Value;

    /// <inheritdoc cref="OrNullIfUnavailableAsync{T}(Task{Result{T}})"/>
    public static async Task<T?> OrNullIfUnavailableAsync<T>(this Task<T> call)
        where T : class
    {
        try
        {
            return await call;
        }
        catch (OutageException)
        {
            return null;
        }
    }

    /// <summary>Returns an outage as a problem with status 503, for a caller that reports it in its own way.</summary>
    public static async Task<Result<T>> CatchOutageAsync<T>(this Task<Result<T>> call)
        where T : class
    {
        try
        {
            return await call;
        }
        catch (OutageException outage)
        {
            return outage.Problem;
        }
    }

    /// <inheritdoc cref="CatchOutageAsync{T}"/>
    public static async Task<Problem?> CatchOutageAsync(this Task<Problem?> call)
    {
        try
        {
            return await call;
        }
        catch (OutageException outage)
        {
            return outage.Problem;
        }
    }
}
