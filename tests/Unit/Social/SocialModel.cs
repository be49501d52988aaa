using Broadsheet.Contracts;
using Broadsheet.Site.Social;
using Broadsheet.Social.Sending;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

/// <summary>Plays a sequence of events, and checks after each what must always be true.</summary>
internal sealed class SocialModel(SocialRig rig)
{
    // A source sends an article again with its date when a restore has lost it.
    private readonly Dictionary<int, Article> originals = [];
    private readonly HashSet<string> everPublic = [];
    private readonly HashSet<string> everKilled = [];
    private readonly HashSet<string> everOnBluesky = [];
    private Func<Task>? restore;
    private bool wasRestored;
    private int words;

    public enum Act
    {
        Publish,
        Schedule,
        Edit,
        Correct,
        Kill,
        Recall,
        Revive,
        Fault,
        Crash,
        Restart,
        BackUp,
        Restore,
        Settle,
        Run,
        Wait,
    }

    private SocialWorld World => rig.World;

    public async Task RunAsync(Step[] steps)
    {
        foreach (var step in steps)
        {
            World.Time.Advance(TimeSpan.FromSeconds(1));
            await ApplyAsync(step);
            if (step.Choice % 4 != 0)
                await RunJobsAsync(0.25);
            await CheckAsync();
        }
        World.CrashAfter = null;
        Array.ForEach(World.Networks, network => network.Faults.Clear());
        for (var round = 0; round < 3; round++)
        {
            await RunJobsAsync(16);
            await SettleAsync();
            await CheckAsync();
        }
        await CheckEndAsync();
    }

    private async Task ApplyAsync(Step step)
    {
        var fresh = rig.CreateArticle(step.Story);
        var state = World.Stories.GetValueOrDefault(fresh.Id)?.State;
        var network = World.Networks[step.Choice % 3];
        var word = $"word{++words:D3}";
        switch (step.Act)
        {
            case Act.Publish or Act.Schedule when state is null:
                var end = World.Time.Now().AddMinutes(4);
                originals.TryAdd(
                    step.Story,
                    step.Act == Act.Schedule ? fresh with { Embargo = end, FirstPublished = end } : fresh
                );
                Assert.Null(await rig.ChooseAsync(fresh.Id, network, null, ""));
                World.Store(
                    originals[step.Story],
                    originals[step.Story].Embargo is null ? ArticleStates.Published : ArticleStates.Embargoed
                );
                if (step.Act == Act.Schedule)
                    await rig.ChooseAsync(fresh.Id, network, true);
                break;
            case Act.Edit when state?.State == ArticleStates.Published:
            case Act.Revive when state is { WasPublic: true }:
                World.Store(state.Article with { Headline = word });
                break;
            case Act.Correct when state?.State == ArticleStates.Published:
                World.Store(
                    rig.AddNote(step.Choice < 18 ? state.Article : state.Article with { Headline = word }, word)
                );
                break;
            case Act.Kill or Act.Recall when state is { WasPublic: true }:
                everKilled.Add(fresh.Id);
                World.Store(
                    state.Article with
                    {
                        Headline = "EMBARGOED",
                    },
                    step.Act == Act.Kill ? ArticleStates.Killed : ArticleStates.Embargoed
                );
                break;
            case Act.Fault:
                Array.ForEach(World.Networks, one => one.Faults.Enqueue((FakeFault)(1 + step.Choice % 6)));
                break;
            case Act.Crash:
                World.CrashAfter = network;
                break;
            case Act.Restart:
                await rig.RestartAsync();
                break;
            case Act.BackUp:
                restore = await rig.BackUpAsync(isSnapshot: step.Story == 0);
                break;
            case Act.Restore when restore is not null:
                wasRestored = true;
                await restore();
                World.Networks[2].FinishLateRequests();
                // A replacement that a restore interrupts looks like a deletion by hand, which is not undone.
                foreach (var id in everOnBluesky.Where(id => World.Networks[2].List(id).All(post => post.IsReply)))
                    everKilled.Add(id);
                break;
            case Act.Settle:
                await SettleAsync();
                break;
            case Act.Wait:
                await RunJobsAsync(3);
                break;
        }
    }

    private async Task RunJobsAsync(double minutes)
    {
        foreach (var story in World.Stories.Values.Select(story => story.State).ToList())
            if (!story.WasPublic && story.Article.Embargo <= World.Time.Now())
                World.Store(story.Article);
        try
        {
            await rig.RunAsync(minutes);
        }
        catch (InvalidProgramException)
        {
            World.CrashAfter = null;
            await rig.RestartAsync();
        }
    }

    // An editor looks in the channel, and says what is there.
    private async Task SettleAsync()
    {
        var telegram = World.Networks[0];
        foreach (var id in World.Stories.Keys)
        {
            foreach (var network in wasRestored ? World.Networks : [])
                if (await rig.ReadAsync(id, network) is { State: SocialState.Failed, IsChosen: false })
                    await rig.OrderAsync(id, network, SocialAction.Send);
            await rig.ReadKillAsync(id, telegram);
            var post = await rig.ReadAsync(id, telegram);
            if (post.State != SocialState.Unknown || telegram.HasLateRequests)
                continue;
            var ifAbsent = post.Actions.Contains(SocialAction.Send) ? SocialAction.Send : SocialAction.ConfirmAbsent;
            var found = telegram.List(id).SingleOrDefault();
            Assert.Null(
                await rig.OrderAsync(
                    id,
                    telegram,
                    found is null ? ifAbsent : SocialAction.Link,
                    "https://t.me/paper/" + found?.Id
                )
            );
        }
        await RunJobsAsync(0.25);
    }

    private async Task CheckAsync()
    {
        everPublic.UnionWith(World.Stories.Where(story => story.Value.State.WasPublic).Select(story => story.Key));
        everOnBluesky.UnionWith(everPublic.Where(id => World.Networks[2].List(id).Count > 0));
        foreach (var network in World.Networks)
        {
            Assert.DoesNotContain(network.Requests, request =>
                request.Contains("EMBARGOED") || request.Contains("RESTRICTED")
            );
            foreach (var id in originals.Values.Select(article => article.Id))
            {
                var posts = network.List(id);
                Assert.True(posts.Count(post => !post.IsReply) <= 1, $"{network.Name} has {id} twice.");
                Assert.Distinct(posts.Select(post => post.Text));
                Assert.True(posts is [] || everPublic.Contains(id), $"{network.Name} has {id} before readers do.");
                if (posts is [] || World.Stories.GetValueOrDefault(id)?.State.State != ArticleStates.Killed)
                    continue;
                // After a restore, a lost record comes back with the follower's next run.
                if (wasRestored)
                    await rig.Get<SocialFollower>().RunAsync(default);
                Assert.True(
                    await rig.ReadKillAsync(id, network) is { RemovedAt: null },
                    $"The kill report hides {id} on {network.Name}."
                );
            }
        }
    }

    private async Task CheckEndAsync()
    {
        foreach (var network in World.Networks)
        foreach (var story in World.Stories.Values.Select(story => story.State))
        {
            var id = story.Article.Id;
            var posts = network.List(id);
            if (story.State != ArticleStates.Published)
            {
                Assert.Empty(posts);
                Assert.False(
                    await rig.ReadKillAsync(id, network) is { RemovedAt: null },
                    $"The kill of {id} on {network.Name} never ends."
                );
            }
            else if (!everKilled.Contains(id))
            {
                Assert.True(posts.Count > 0, $"{network.Name} lacks {id}.");
                // A post keeps a later correction that a restore has taken from the article.
                if (story.Article.Notes is [.., var note])
                    Assert.InRange(posts[^1].Text, "Correction: " + note.Text, "Correction: x", StringComparer.Ordinal);
                if (!wasRestored && (await rig.ReadAsync(id, network)).State != SocialState.Outdated)
                    Assert.Contains(story.Article.Headline, posts[0].Text);
            }
        }
    }

    public sealed record Step(Act Act, int Story, int Choice);
}
