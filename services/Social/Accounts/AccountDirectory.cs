using System.Collections.Concurrent;
using Broadsheet.Hosting.Outside;
using Broadsheet.Social.Networks;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Social.Accounts;

/// <summary>Knows the connected accounts and their clients. Without any, it asks no database.</summary>
internal sealed class AccountDirectory(
    DocumentCollection<SocialAccount> records,
    SavedConnections connections,
    NetworkTransport transport,
    TimeProvider time
)
{
    public const string ServerField = "server";
    public const string TokenField = "token";
    public const string NoToken =
        "The account has no token. An administrator enters it in Settings, under Social accounts.";

    private const string Prefix = "social-";
    private static readonly TimeSpan LongestRestart = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, NetworkClient> clients = new();
    private readonly ConcurrentDictionary<string, bool> resumed = new();

    public DocumentCollection<SocialAccount> Records => records;

    public static string GetConnectionName(SocialAccount account) => $"{Prefix}{account.Network}-{account.Id}";

    public bool IsInUse(SocialNetwork? network = null) => connections.HasAny(Prefix + network);

    public SavedConnection? FindConnection(SocialAccount account) => connections.Find(GetConnectionName(account));

    public async Task<List<SocialAccount>> ListAsync(SocialNetwork? network, CancellationToken cancellation)
    {
        var all = IsInUse(network) ? await records.ScanAsync(cancellation) : [];
        return
        [
            .. all.Where(account =>
                (network is null || account.Network == network) && FindConnection(account) is not null
            ),
        ];
    }

    /// <summary>
    /// Lists the accounts for a job. Data that no process has followed for a while may be a disk's snapshot, or a copy
    /// that has taken over, so it is treated like a restored backup.
    /// </summary>
    public async Task<List<SocialAccount>> ResumeAsync(SocialNetwork? network, CancellationToken stopping)
    {
        var accounts = await ListAsync(network, stopping);
        var fresh = accounts.FindAll(account => !resumed.ContainsKey(account.Id));
        foreach (var account in fresh)
        {
            var now = time.Now();
            await records.ChangeAsync(
                account.Id,
                known => now - known.CaughtUp > LongestRestart ? known.OpenGap(now) : known,
                stopping
            );
            resumed[account.Id] = true;
        }
        return fresh.Count == 0 ? accounts : await ListAsync(network, stopping);
    }

    /// <summary>Null if the account is disconnected, or its token was lost in a restore.</summary>
    public NetworkClient? FindClient(SocialAccount account)
    {
        if (FindConnection(account) is not { Secrets: { } secrets } connection)
            return null;
        var login = new NetworkLogin(connection.Values[ServerField], account.Profile.Id, secrets[TokenField]);
        var known = clients.GetValueOrDefault(account.Id)?.Login;
        if (known?.Token != login.Token || known.Server != login.Server)
            clients[account.Id] = OpenNetwork(account.Network, login);
        return clients[account.Id];
    }

    public NetworkClient OpenNetwork(SocialNetwork network, NetworkLogin login) =>
        network switch
        {
            SocialNetwork.Telegram => new TelegramClient(login, transport),
            SocialNetwork.Mastodon => new MastodonClient(login, transport),
            _ => new BlueskyClient(login, transport),
        };
}
