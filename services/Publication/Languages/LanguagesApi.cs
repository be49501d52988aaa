using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Localization;

namespace Broadsheet.Publication.Languages;

/// <summary>
/// The endpoints of uploaded translations. They are site records, so every process and backup has them.
/// </summary>
internal static class LanguagesApi
{
    private const string Kind = SiteRecordKinds.Language;
    private const int MaxLanguages = 100;
    private const int MaxNamedErrors = 20;

    public static void MapLanguages(this RouteGroupBuilder api)
    {
        var group = api.MapGroup("/site/languages");
        group
            .MapGet("", ListAsync)
            .Paged(new HostPaging(Key: "language"))
            .WithSummary("List the uploaded translations of the interface")
            .WithDescription(
                "Each is checked against the texts of the running release. Languages that ship with Broadsheet are "
                    + "listed only if you have uploaded a file for them."
            );
        group
            .MapGet("/{id}", DownloadAsync)
            .WithSummary("Get the file to translate for a BCP 47 tag")
            .WithDescription(
                "The file has every text, in English where the language lacks it, with each plural form that the "
                    + "language needs. Weblate knows the format as i18next JSON v4."
            )
            .Produces<Dictionary<string, Dictionary<string, string>>>()
            .ProducesProblem(400);
        group
            .MapPut("/{id}", UploadAsync)
            .Audit("translation.uploaded")
            .WithSummary("Upload a translation, which replaces that language's earlier one")
            .WithDescription(
                "If a text has an error or the file changes no text, the response is 400 and nothing is saved. Unknown "
                    + $"keys are ignored. A site can have {MaxLanguages} translations."
            )
            .Accepts<Dictionary<string, Dictionary<string, string>>>("application/json")
            .Produces<LanguageReport>()
            .ProducesProblem(400);
        group
            .MapDelete("/{id}", DeleteAsync)
            .Audit("translation.removed")
            .WithSummary("Remove an uploaded translation")
            .WithDescription(
                "The language goes back to the texts that ship with Broadsheet. The response is 404 if nothing was "
                    + "uploaded for it."
            )
            .Produces(204)
            .ProducesProblem(404);
    }

    private static async Task<List<LanguageReport>> ListAsync(SiteRecordStore store, CancellationToken cancellation) =>
        [.. (await ReadAsync(store, cancellation)).Select(pack => new LanguageCheck(pack.Key, pack.Value).Report)];

    private static async Task<IResult> DownloadAsync(string id, SiteRecordStore store, CancellationToken cancellation)
    {
        var language = LanguagePack.ParseLanguage(id);
        if (!language.Ok)
            return language.Problem.ToHttpResult();
        var file = LanguageFile.Write(new(await ReadAsync(store, cancellation), []), language.Value);
        return Results.File(file, "application/json", language.Value + ".json");
    }

    private static async Task<IResult> UploadAsync(
        string id,
        HttpRequest request,
        SiteRecordStore store,
        CancellationToken cancellation
    )
    {
        var language = LanguagePack.ParseLanguage(id);
        if (!language.Ok)
            return language.Problem.ToHttpResult();
        var file = (await RequestBody.ReadBytesAsync(request)).Then(LanguageFile.Read);
        if (!file.Ok)
            return file.Problem.ToHttpResult();
        var check = new LanguageCheck(language.Value, file.Value);
        if (FindProblem(check.Report, await ReadAsync(store, cancellation)) is { } problem)
            return problem.ToHttpResult();
        if (UnknownFields.NoteInHeader(request.HttpContext, check.Report.Unknown) is { } ignored)
            return ignored.ToHttpResult();
        var saved = await store.ChangeAsync<LanguagePack>(Kind, language.Value, _ => check.Usable, null, cancellation);
        return saved.Ok ? Results.Ok(check.Report) : saved.Problem.ToHttpResult();
    }

    private static async Task<IResult> DeleteAsync(string id, SiteRecordStore store, CancellationToken cancellation)
    {
        var language = LanguagePack.ParseLanguage(id).Value;
        if (language is null || await store.FindAsync(Kind, language, cancellation) is null)
            return new Problem(
                "No translation was uploaded for this language.",
                StatusCodes.Status404NotFound
            ).ToHttpResult();
        await store.UpdateAsync<LanguagePack>(Kind, language, _ => null, cancellation);
        return Results.NoContent();
    }

    private static Problem? FindProblem(LanguageReport report, Dictionary<string, LanguagePack> stored)
    {
        if (report.Errors.Count > 0)
            return new Problem(
                $"Nothing was saved. Texts to correct: {report.Errors.Count}.\n"
                    + string.Join('\n', report.Errors.Take(MaxNamedErrors))
            ).WithCode("translation.errors", ("errors", string.Join('\n', report.Errors.Take(MaxNamedErrors))));
        if (report is { Texts: 0, Unknown: [var key, ..] })
            return new Problem(
                $"The file changes no text. Keys stand under readers, newsroom or ops, and {key} is unknown."
            ).WithCode("translation.unknownKey", ("key", key));
        if (report.Texts == 0)
            return new Problem("The file changes no text. Translate some, and upload it again.").WithCode(
                "translation.unchanged"
            );
        if (stored.Count >= MaxLanguages && !stored.ContainsKey(report.Language))
            return new Problem($"A site can have {MaxLanguages} uploaded translations. Remove one first.").WithCode(
                "limitReached",
                ("count", MaxLanguages)
            );
        return null;
    }

    private static async Task<Dictionary<string, LanguagePack>> ReadAsync(
        SiteRecordStore store,
        CancellationToken cancellation
    ) =>
        (await store.ListAsync(Kind, "", MaxLanguages, cancellation)).ToDictionary(
            record => record.Key,
            record => record.Read<LanguagePack>()!
        );
}
