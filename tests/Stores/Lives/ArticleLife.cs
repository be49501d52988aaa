using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Xunit;
using Fields = System.Collections.Immutable.ImmutableDictionary<string, string?>;

namespace Broadsheet.Tests.Stores.Lives;

/// <summary>Makes random changes to one article and to its model, and compares every output with the model.</summary>
internal sealed class ArticleLife(SimulatedSite site, IArticleStore store, int seed)
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly SiteOptions Settings = new();

    private readonly Random random = new(seed);
    private readonly ArticleModel model = new(site.Time);
    private readonly string id = $"life{seed:D12}";
    private readonly string topic = $"t{seed}";
    private readonly List<Func<Task>> messages = [];
    private readonly List<string> log = [];
    private readonly List<string> words = [];
    private StoredArticle stored = null!;
    private Fields wire = Fields.Empty.Add("pictures", null);
    private Fields? copied;
    private int notes;

    private DateTimeOffset Now => site.Time.GetUtcNow();

    public Task BeginAsync()
    {
        wire = wire.Add("body", CreateWord());
        return ReceiveAsync(SometimesSoon(2));
    }

    public async Task PlayAsync()
    {
        stored = (await store.FindAsync(id, None))!;
        await (
            random.Next(26) switch
            {
                < 4 => ReceiveAsync(SometimesSoon(3)),
                4 => WithdrawAsync(),
                5 or 6 => PatchAsync(),
                7 or 8 or 9 => PlanAsync(),
                10 => MovePlanAsync(),
                11 or 12 => PutAsync(),
                13 => PutBackAsync(),
                14 => PostAsync(),
                15 => SetEmbargoAsync(),
                16 => SetStatusAsync(),
                17 => AddNoteAsync(),
                18 => OrderAsync(isKill: true),
                19 or 20 or 21 => OrderAsync(isKill: false),
                22 or 23 => AnswerProposalAsync(),
                _ => RepeatAsync(),
            }
        );
    }

    public Task KillForEverAsync() => OrderAsync(isKill: true);

    /// <summary>Changes that might bring a killed article back.</summary>
    public Task PlayAfterKillAsync() =>
        random.Next(6) switch
        {
            0 => ReceiveAsync(null),
            1 => WithdrawAsync(),
            2 => AnswerProposalAsync(),
            3 => ReceiveFromAnotherSourceAsync(),
            4 => PutAsync(),
            _ => RepeatAsync(),
        };

    public void MakeDueChanges() => model.PassTime();

    /// <summary>Ends a step, before time passes.</summary>
    public void Settle() => model.Settle(Now);

    /// <summary>Compares the API, pages, feeds, search, the export, webhooks and open pages with the model.</summary>
    public async Task CompareAsync()
    {
        stored = (await store.FindAsync(id, None))!;
        var (state, headline, body) = (
            DeskRoutes.ToState(stored, Now),
            model.Text["headline"]!,
            $"<p>{model.Text["body"]}</p>"
        );
        var article = state.Article;
        AssertSame(model.State, state.State, "state");
        AssertSame(
            (headline, body, model.Text["pictures"], notes),
            (article.Headline, article.Body, article.Pictures.SingleOrDefault()?.MediaId, article.Notes.Count),
            "fields"
        );
        AssertSame(model.HasProposal ? 1 : 0, state.Proposals, "proposals");
        AssertSame(model.Released ?? article.FirstPublished, article.FirstPublished, "date");

        var (isPublic, wasPublic) = (model.IsPublic, model.PublicWords.Count > 0);
        var reader = await site.ReadAsync(id, topic, headline);
        AssertSame(
            isPublic ? 200
                : !wasPublic ? 404
                : model.IsKilled ? 451
                : 410,
            reader.Status,
            "page"
        );
        AssertSame(isPublic, model.Text.Values.OfType<string>().All(reader.Page.Contains), "text of the page");
        AssertSame(isPublic, reader.Feed.Contains(headline, StringComparison.Ordinal), "feed");
        AssertSame(isPublic ? headline : "", reader.Found, "search");

        var (export, live, hooks) = (
            site.ReadExport(id),
            await site.Listeners.ReplayLiveAsync(id),
            await site.Listeners.ReadWebhookAsync(id)
        );
        AssertSame(
            (wasPublic, isPublic),
            (export.Length > 0, export.Contains(body, StringComparison.Ordinal)),
            "export"
        );
        AssertSame(wasPublic, hooks.Any(hook => hook.Type == "article.published"), "webhook of the publication");
        var told = string.Concat(hooks.Select(hook => hook.Body)) + export + live + reader.Page + reader.Feed;
        AssertSame(
            null,
            words.Except(model.PublicWords).FirstOrDefault(word => told.Contains(word!, StringComparison.Ordinal)),
            "word that was never public"
        );
        if (!wasPublic)
            AssertSame(false, hooks.Count > 0 || live.Contains(id, StringComparison.Ordinal), "trace of a secret");
        else if (isPublic)
            AssertSame(true, hooks[^1].Body!.Contains(headline, StringComparison.Ordinal), "last webhook");
        else
        {
            AssertSame(model.IsKilled ? "article.killed" : "article.withdrawn", hooks[^1].Type, "last webhook");
            AssertSame(null, words.Find((export + live).Contains), "word after the withdrawal");
        }
    }

    private void AssertSame<T>(T expected, T actual, string name)
    {
        if (!Equals(expected, actual))
            Assert.Fail(
                $"Life {seed} at {Now:T}, {name}: {actual} instead of {expected} after\n{string.Join('\n', log)}"
            );
    }

    private void Log(string step, Fields? fields = null) =>
        log.Add($"{Now:T} {step} {string.Concat(fields ?? Fields.Empty)}");

    // Fits as a word and as the id of a picture.
    private string CreateWord()
    {
        words.Add(random.GetHexString(32, lowercase: true));
        return words[^1];
    }

    private Fields CreateChange() =>
        random.Next(5) switch
        {
            0 => Fields.Empty.Add("headline", CreateWord()),
            1 => Fields.Empty.Add("body", CreateWord()),
            2 => Fields.Empty.Add("pictures", null),
            _ => Fields.Empty.Add("pictures", CreateWord()),
        };

    private Fields Rewrite(Fields text) => text.SetItems(CreateChange()).SetItem("headline", CreateWord());

    private DateTimeOffset Soon() => Now.AddSeconds(random.Next(20, 400));

    private DateTimeOffset? SometimesSoon(int oneIn) => random.Next(oneIn) == 0 ? Soon() : null;

    private Article CreateArticle(Fields text, DateTimeOffset? embargo = null) =>
        new()
        {
            Id = id,
            Language = "en",
            Section = ["News"],
            Topics = [topic],
            Headline = text["headline"]!,
            Body = $"<p>{text["body"]}</p>",
            Pictures = text["pictures"] is { } picture
                ?
                [
                    new()
                    {
                        MediaId = picture,
                        Alt = "The same",
                        Width = 900,
                        Height = 600,
                    },
                ]
                : [],
            FirstPublished = Now,
            Updated = Now,
            Embargo = embargo,
            Source = new Source { Id = "feed", Name = "Feed" },
            Names = ["guid:" + id],
        };

    private Task ReceiveAsync(DateTimeOffset? embargo)
    {
        (wire, var expires) = (Rewrite(wire), SometimesSoon(6));
        Log($"source sends, embargo {embargo:T}, expires {expires:T}", wire);
        model.ReceiveFromSource(wire, embargo, expires);
        return SendAsync(CreateArticle(wire, embargo) with { Expires = expires });
    }

    private Task WithdrawAsync()
    {
        Log("source withdraws");
        model.WithdrawBySource();
        return SendAsync(CreateArticle(wire) with { Headline = "", Body = "", Status = ArticleStatus.Withdrawn });
    }

    private Task ReceiveFromAnotherSourceAsync()
    {
        Log("another source sends a copy");
        return SendAsync(
            CreateArticle(copied ??= model.Text) with
            {
                Id = $"copy{random.Next(4)}{seed:D11}",
                Source = new Source { Id = "other", Name = "Another" },
            }
        );
    }

    private Task PostAsync()
    {
        // Ingestion rejects it.
        if (model.IsKilled)
            return Task.CompletedTask;
        var (text, embargo) = (Rewrite(model.Text), SometimesSoon(3));
        Log($"POST, embargo {embargo:T}", text);
        model.KeepByDesk();
        model.Replace(text, embargo, isDesk: true);
        return SendAsync(
            CreateArticle(text, embargo),
            new CopyOrigin
            {
                By = "desk",
                IsDesk = true,
                IsUndated = true,
            }
        );
    }

    private async Task PutAsync()
    {
        var (text, embargo) = (Rewrite(model.Text), SometimesSoon(3));
        Log($"PUT, embargo {embargo:T}", text);
        var sent = ArticleDocument.FromArticle(CreateArticle(text, embargo)) with { FirstPublished = null };
        if (
            await EditAsync(ArticlePatch.Replace(ReadArticle(), sent, Settings, Now).Value!, !model.IsWithdrawnBySource)
        )
            model.Replace(text, embargo, isDesk: true);
    }

    private async Task PutBackAsync()
    {
        Log("GET, then PUT");
        var article = ReadArticle();
        await EditAsync(ArticlePatch.Replace(article, ArticleDocument.FromArticle(article), Settings, Now).Value!);
        AssertSame(article.Version, stored.Article.Version, "version");
    }

    private async Task PatchAsync()
    {
        var change = CreateChange();
        Log("PATCH", change);
        if (await EditAsync(CreatePatch(change)))
            model.Change(change, isDesk: true);
    }

    private async Task PlanAsync()
    {
        var (change, due, earlier) = (CreateChange(), Soon(), stored.Plans);
        Log($"plan for {due:T}", change);
        if (await EditAsync(CreatePatch(change) with { Time = due }))
            model.AddPlan(
                stored.Plans.Select(plan => plan.Id).Except(earlier.Select(plan => plan.Id)).Single(),
                due,
                change,
                isDesk: true
            );
    }

    private async Task MovePlanAsync()
    {
        if (model.WaitingPlans is not [var plan, ..])
            return;
        var (due, storedId) = (SometimesSoon(2), plan == ArticleModel.WholePlan ? id : plan);
        Log($"plan {plan} moves to {due:T}");
        model.MovePlan(plan, due);
        await ExecuteAsync(
            due is { } time ? new ArticleCommand.MovePlan(storedId, time) : new ArticleCommand.CancelPlan(storedId),
            true
        );
    }

    private async Task SetEmbargoAsync()
    {
        var embargo = SometimesSoon(2);
        Log($"PATCH embargo {embargo:T}");
        if (await EditAsync(CreatePatch("embargo", embargo)))
            model.SetEmbargo(embargo);
    }

    private async Task SetStatusAsync()
    {
        var isPublished = random.Next(3) > 0;
        Log($"PATCH published {isPublished}");
        if (
            await EditAsync(
                CreatePatch("status", isPublished ? "Published" : "Withdrawn"),
                !(isPublished && model.IsExpired)
            )
        )
            model.SetStatus(isPublished);
    }

    private async Task AddNoteAsync()
    {
        Log("PATCH notes");
        if (
            !await EditAsync(
                CreatePatch("notes", Enumerable.Range(0, notes + 1).Select(number => new { text = $"Note {number}." }))
            )
        )
            return;
        notes++;
        model.KeepByDesk();
    }

    private Task OrderAsync(bool isKill)
    {
        Log(isKill ? "kill" : "revive");
        model.IsKilled = isKill;
        var order = new ArticleOrdered
        {
            ReceiptId = Guid.NewGuid(),
            OrderedAt = Now,
            ArticleId = id,
            Kill = isKill ? new KillNotice { Kind = KillKind.Legal } : null,
            Revive = !isKill,
        };
        return SendAsync(() => site.Orders.ExecuteAndAnnounceAsync(order, None));
    }

    private async Task AnswerProposalAsync()
    {
        var (isTaken, proposal) = (
            random.Next(3) > 0,
            stored.Others.FirstOrDefault(other => other.IsProposal)?.ProposalId ?? id
        );
        Log($"proposal taken: {isTaken}");
        if (proposal != id)
            await ExecuteAsync(new ArticleCommand.TakeProposal(id, null), isAllowed: false);
        if (
            isTaken
                ? await ExecuteAsync(new ArticleCommand.TakeProposal(proposal, null), model.MayTakeProposal)
                : await ExecuteAsync(new ArticleCommand.IgnoreProposal(proposal), model.HasProposal)
        )
            model.AnswerProposal(isTaken);
    }

    private Article ReadArticle() => DeskRoutes.ToState(stored, Now).Article;

    private ArticleEdit CreatePatch(Fields change) =>
        CreatePatch(
            change.Keys.Single(),
            change.ContainsKey("pictures")
                ? CreateArticle(model.Text.SetItems(change)).Pictures
                : change.Values.Single()
        );

    private ArticleEdit CreatePatch(string field, object? value) =>
        ArticlePatch
            .Apply(
                ReadArticle(),
                new JsonObject { [field] = JsonSerializer.SerializeToNode(value, JsonDefaults.Options) },
                Settings,
                Now
            )
            .Value!;

    private Task<bool> EditAsync(ArticleEdit edit, bool isAllowed = true) =>
        ExecuteAsync(new ArticleCommand.Edit(edit) { ExpectedVersion = edit.Version }, isAllowed && !model.IsKilled);

    private async Task<bool> ExecuteAsync(ArticleCommand command, bool isAllowed)
    {
        var executed = await site.Editor.ExecuteAsync(id, command, None);
        AssertSame(isAllowed, executed.Ok, $"accepted ({executed.Problem?.Detail})");
        stored = executed.Value?.After ?? stored;
        return isAllowed;
    }

    private Task SendAsync(Article article, CopyOrigin? origin = null)
    {
        var received = new ArticleReceived
        {
            ReceiptId = Guid.NewGuid(),
            ReceivedAt = Now,
            Article = article,
            // These senders always state their embargo. The release model has those that leave it out.
            Origin = article.Embargo is null ? (origin ?? new()) with { LiftsEmbargo = true } : origin,
        };
        return SendAsync(() => site.Receiver.StoreAndAnnounceAsync([received], None));
    }

    // A message is repeated until its consumer does not crash, and sometimes once more much later.
    private async Task SendAsync(Func<Task> deliver)
    {
        messages.Add(deliver);
        while (true)
        {
            try
            {
                await deliver();
                return;
            }
            catch (CrashException) { }
        }
    }

    private async Task RepeatAsync()
    {
        log.Add($"{Now:T} an earlier message comes again");
        var deliver = messages[random.Next(messages.Count)];
        messages.Remove(deliver);
        await SendAsync(deliver);
    }
}
