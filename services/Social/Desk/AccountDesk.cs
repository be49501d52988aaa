using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Outside;
using Broadsheet.Site;
using Broadsheet.Social.Accounts;
using Broadsheet.Social.Networks;
using Broadsheet.Social.Posts;
using Broadsheet.Social.Sending;
using Broadsheet.Stores.Connections;
using Microsoft.Extensions.Options;

namespace Broadsheet.Social.Desk;

/// <summary>Connects, changes, checks and disconnects accounts.</summary>
internal sealed class AccountDesk(
    AccountDirectory accounts,
    SocialPostStore posts,
    SocialFollower follower,
    [FromKeyedServices(ServiceOptions.IngestionName)] ConnectionStore connections,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private static readonly Problem NotFound = new("There is no such social account.", StatusCodes.Status404NotFound);

    public async Task<SocialAccountReport[]> ListAsync(CancellationToken cancellation)
    {
        var all = await ReadAsync(cancellation);
        var troubled = await posts.ListTroubledAsync(all.Select(account => account.Id), cancellation);
        return [.. all.Select(account => Describe(account, troubled))];
    }

    /// <summary>Changes an account, or without an id connects one.</summary>
    public async Task<Result<SocialAccountReport>> SaveAsync(
        string? id,
        SocialAccountOrder order,
        bool testsWriting,
        CancellationToken cancellation
    )
    {
        var connected = await ReadAsync(cancellation);
        var known = connected.Find(account => account.Id == id);
        if (id is not null && known is null)
            return NotFound;
        var hasOnlyToken = order is { Mode: null, Language: null, Sections: null, Mirror: null };
        if (AccountInput.Check(order, known, site.Value) is { } problem)
            return problem;
        if (known is not null && hasOnlyToken)
            order = order with
            {
                Mode = known.Mode,
                Language = known.Language,
                Sections = known.Sections?.Split(' '),
                Mirror = known.Mirror,
            };
        if (known is not null && string.IsNullOrWhiteSpace(order.Token))
            return await DescribeAsync(await StoreAsync(known, order, isConnecting: false), cancellation);

        var network = known?.Network ?? order.Network!.Value;
        var login = known is null
            ? AccountInput.CreateLogin(order)
            : new(
                accounts.FindConnection(known)!.Values[AccountDirectory.ServerField],
                known.Profile.Id,
                order.Token!.Trim()
            );
        var profile = await VerifyAsync(accounts.OpenNetwork(network, login), testsWriting, cancellation);
        if (!profile.Ok)
            // The form of a connected account has only the token.
            return known is null ? profile.Problem : profile.Problem with { Field = "token" };
        // Only Mastodon's ids belong to one server.
        var found = SocialAccount.Hash(
            $"{network}",
            network == SocialNetwork.Mastodon ? login.Server : null,
            profile.Value.Id
        );
        if (known is not null && found != id)
            return new Problem($"token: it belongs to {profile.Value.Name}. Connect that as another account.")
                .WithCode("social.otherAccount", ("account", profile.Value.Name))
                .At("token");
        if (known is null && connected.Exists(account => account.Id == found))
            return new Problem(
                $"{profile.Value.Name} is connected already. Change its settings instead.",
                StatusCodes.Status409Conflict
            ).WithCode("social.exists", ("account", profile.Value.Name));

        var saved = await StoreAsync(
            new(found, network, profile.Value) { CaughtUp = time.Now() },
            order,
            isConnecting: known is null
        );
        var values = new Dictionary<string, string> { [AccountDirectory.ServerField] = login.Server };
        var secrets = new Dictionary<string, string> { [AccountDirectory.TokenField] = login.Token };
        await connections.SaveAsync(new(AccountDirectory.GetConnectionName(saved), values, secrets));
        // Articles may have been killed while it was disconnected.
        follower.Wake();
        var waiting = SocialPostStore.SelectDue(found, time.Now() + StoredTimes.LongestBackoff);
        foreach (var post in await posts.Records.ListAsync(waiting, cancellation))
            await posts.WakeAsync(post, stored => stored);
        return await DescribeAsync(saved, cancellation);
    }

    public async Task<Result<SocialAccountReport>> DisconnectAsync(string id, CancellationToken cancellation)
    {
        if ((await ReadAsync(cancellation)).Find(account => account.Id == id) is not { } known)
            return NotFound;
        await connections.SaveAsync(SavedConnection.CreateEmpty(AccountDirectory.GetConnectionName(known)));
        return await DescribeAsync(known, cancellation);
    }

    /// <summary>Tries each account of a network, and returns the first problem or null.</summary>
    public async Task<string?> CheckAsync(SocialNetwork network, CancellationToken stopping)
    {
        string? first = null;
        foreach (var account in await accounts.ListAsync(network, stopping))
        {
            var profile = await VerifyAsync(accounts.FindClient(account), testsWriting: false, stopping);
            var error = profile.Problem?.Detail;
            await accounts.Records.ChangeAsync(
                account.Id,
                known => known with { Profile = profile.Value ?? known.Profile, Error = error },
                stopping
            );
            var troubled = await posts.ListTroubledAsync([account.Id], stopping);
            if (error is null && troubled[account.Id].FirstOrDefault() is { } post)
                error = $"The post of article {post.ArticleId} needs attention. {post.Error}".Trim();
            if (error is not null)
                first ??= $"{account.Profile.Name}: {error}";
        }
        return first;
    }

    private static async Task<Result<RemoteProfile>> VerifyAsync(
        NetworkClient? client,
        bool testsWriting,
        CancellationToken cancellation
    )
    {
        if (client is null)
            return new Problem(AccountDirectory.NoToken);
        try
        {
            var profile = await client.VerifyAsync(cancellation);
            if (testsWriting)
                await client.VerifyWritingAsync(cancellation);
            return profile;
        }
        catch (NetworkException failure)
        {
            return AccountInput.Explain(failure);
        }
    }

    // Another process may just have connected one.
    private async Task<List<SocialAccount>> ReadAsync(CancellationToken cancellation)
    {
        await connections.RunAsync(cancellation);
        return await accounts.ListAsync(null, cancellation);
    }

    private async Task<SocialAccount> StoreAsync(SocialAccount account, SocialAccountOrder order, bool isConnecting)
    {
        var sections = AccountInput.ReadSections(order);
        return (await accounts.Records.UpsertAsync(account.Id, known => Apply(known ?? account), default))!;

        SocialAccount Apply(SocialAccount known)
        {
            var takesOthers =
                isConnecting
                || known.Mode != order.Mode
                || known.Language != order.Language
                || known.Sections != sections;
            return known with
            {
                Profile = account.Profile,
                Error = account.Error,
                PausedUntil = account.PausedUntil,
                Mode = order.Mode ?? PostingMode.Chosen,
                Language = order.Language,
                Sections = sections,
                Mirror = order.Mirror,
                // Articles that are sent again after a restore may have been posted before it.
                GapEnd = known.HasOpenGap ? time.Now() : known.GapEnd,
                Since = takesOthers ? time.Now() : known.Since,
            };
        }
    }

    private async Task<SocialAccountReport> DescribeAsync(SocialAccount account, CancellationToken cancellation) =>
        Describe(account, await posts.ListTroubledAsync([account.Id], cancellation));

    private SocialAccountReport Describe(SocialAccount account, ILookup<string, SocialPost> troubled) =>
        new(account.Id, account.Network, account.Profile.Name, account.Profile.Url)
        {
            Mode = account.Mode,
            Language = account.Language,
            Sections =
            [
                .. account.Sections?.Split(' ').Select(site.Value.GetTaxonomy().ResolveSectionPath).Distinct() ?? [],
            ],
            Mirror = account.Mirror,
            HasToken = accounts.FindClient(account) is not null,
            Error = account.Error,
            Attention = [.. troubled[account.Id].Select(post => post.ArticleId)],
        };
}
