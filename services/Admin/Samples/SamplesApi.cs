using Broadsheet.Api;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Broadsheet.Admin.Samples;

/// <summary>Endpoints that list and remove the samples.</summary>
internal static class SamplesApi
{
    public static void MapSamples(this RouteGroupBuilder api)
    {
        api.MapGet("/samples", GetAsync)
            .WithSummary("List the sample articles and files that a removal would take")
            .WithDescription(
                "It changes nothing. Samples that somebody has edited are listed under `edited`, because a removal "
                    + "keeps them by default."
            );
        api.MapDelete("/samples", RemoveAsync)
            .WithMetadata(new SingleLookup("To remove one sample, kill and erase its article."))
            .Audit("samples.removed")
            .WithSummary("Remove the samples for good; after status 202, repeat the request until it returns 200")
            .WithDescription(
                "It erases the sample articles first, and removes the sample files once every process has confirmed "
                    + "that. With status 202, `waitingFor` names what is missing. Webhooks get `article.withdrawn` for "
                    + "each sample, and its `guid` is rejected from then on."
            )
            .WithMetadata(
                new ApiParameter(
                    "includeEdited",
                    "With `true`, samples that somebody has edited are removed too. By default they stay."
                )
            )
            .ProducesProblem(409);
    }

    private static async Task<Results<Ok<SampleReport>, ProblemHttpResult>> GetAsync(
        SampleRemover remover,
        CancellationToken cancellation
    )
    {
        var report = await remover.InspectAsync(cancellation);
        return report.Ok ? TypedResults.Ok(report.Value) : report.Problem.ToHttpResult();
    }

    private static async Task<Results<Ok<SampleReport>, Accepted<SampleReport>, ProblemHttpResult>> RemoveAsync(
        SampleRemover remover,
        CancellationToken cancellation,
        bool includeEdited = false
    )
    {
        var report = await remover.RemoveAsync(includeEdited, cancellation);
        if (!report.Ok)
            return report.Problem.ToHttpResult();
        return report.Value.WaitingFor.Count > 0
            ? TypedResults.Accepted((string?)null, report.Value)
            : TypedResults.Ok(report.Value);
    }
}
