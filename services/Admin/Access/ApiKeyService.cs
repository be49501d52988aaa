using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Site.Terms;
using Broadsheet.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Admin.Access;

/// <summary>Lists, creates and removes keys, for the API and the operators' page.</summary>
internal sealed partial class ApiKeyService(
    IApiKeyStore store,
    IOperatorSessionStore sessions,
    ApiKeyVerifier keys,
    TimeProvider time,
    ILogger<ApiKeyService> logger
)
{
    public const string ConfiguredKeyId = "settings";
    private const int MaxKeys = 100;
    private const int MaxLabelLength = 100;
    private const int MaxSectionsLength = 1_000;

    /// <summary>All keys: first the key from the settings, then the others from the oldest.</summary>
    public async Task<IReadOnlyList<KeyReport>> ListAsync(CancellationToken cancellation)
    {
        var stored = (await store.ListAsync(cancellation)).Select(key => new KeyReport(
            key.ShortId(),
            key.Label,
            key.Hint,
            key.MadeAt,
            key.LastUsed,
            ToList(key.Scopes),
            key.Sections?.Split(' '),
            key.Policy,
            key.Profile
        ));
        var configured = new KeyReport(
            ConfiguredKeyId,
            "from the settings (Ingestion:ApiKey)",
            null,
            null,
            null,
            KeyScope.All
        )
        {
            CallerId = keys.ConfiguredId,
        };
        return keys.HasConfiguredKey ? [configured, .. stored] : [.. stored];
    }

    /// <summary>Creates a key, which is shown only this once.</summary>
    /// <param name="label">The operator's name for it.</param>
    /// <param name="scopes">Its rights, see <see cref="KeyScope"/>; null for all that it can have.</param>
    /// <param name="sections">Names or paths of the sections to which it is limited; null for all.</param>
    /// <param name="policy">The policy and profile by which its articles are judged.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<Result<NewKey>> AddAsync(
        string? label,
        IReadOnlyList<string>? scopes,
        IReadOnlyList<string>? sections,
        SourcePolicy policy,
        CancellationToken cancellation
    )
    {
        if (scopes is null or [] || scopes.Except(KeyScope.All).Any())
            return new Problem($"scopes: choose at least one of {string.Join(", ", KeyScope.All)}, and no other word.")
                .WithCode("chooseOne")
                .At("scopes");
        if (sections?.Sum(section => section?.Length + 1) > MaxSectionsLength)
            return new Problem($"sections: give at most {MaxSectionsLength} characters in all.")
                .WithCode("tooLong", ("count", MaxSectionsLength))
                .At("sections");
        var paths = sections
            ?.Select(section => SectionLimit.ToPath(SectionPathParser.Split(section ?? "")))
            .Distinct()
            .ToList();
        if (paths is [] || paths?.Any(path => path.Split('/').Contains("")) == true)
            return new Problem("sections: name each section, like Sport or News / Local. Leave sections out for all.")
                .WithCode("sections")
                .At("sections");
        if (paths is not null)
        {
            if (scopes.Contains(KeyScope.Operate))
                return new Problem("scopes: operate reaches the whole site. Leave out either operate or sections.")
                    .WithCode("key.wholeSite", ("scope", KeyScope.Operate))
                    .At("scopes");
            if (scopes.Intersect(KeyScope.SiteWide).FirstOrDefault() is { } wide)
                return new Problem($"scopes: {wide} belong to no section. Leave out either {wide} or sections.")
                    .WithCode("key.wholeSite", ("scope", wide))
                    .At("scopes");
        }
        if (policy.FindProblem() is { } unknown)
            return unknown;
        if (policy.Policy == SourcePolicy.ReviewAll && scopes.Contains(KeyScope.Operate))
            return new Problem(
                "scopes: a key with operate can create a key whose articles are not reviewed. "
                    + "Leave out either operate or the policy review-all."
            )
                .WithCode("key.reviewed")
                .At("scopes");
        if (label?.Length > MaxLabelLength)
            return new Problem($"label: give at most {MaxLabelLength} characters.")
                .WithCode("tooLong", ("count", MaxLabelLength))
                .At("label");
        if ((await store.ListAsync(cancellation)).Count >= MaxKeys)
            return Conflict($"There are {MaxKeys} keys already: remove one that is not used any more.")
                .WithCode("limitReached", ("count", MaxKeys));
        var (key, stored) = ApiKeyRecord.Create(
            PlainText.ToLine(label, MaxLabelLength),
            time.Now(),
            string.Join(' ', KeyScope.All.Intersect(scopes))
        );
        stored = stored with
        {
            Sections = paths is null ? null : string.Join(' ', paths),
            Policy = policy.Policy,
            Profile = policy.Profile,
        };
        await store.AddAsync(stored, cancellation);
        Log.Added(logger, stored.ShortId(), stored.Label);
        return new NewKey(
            stored.ShortId(),
            key,
            stored.Label,
            stored.MadeAt,
            ToList(stored.Scopes),
            stored.Sections?.Split(' '),
            stored.Policy,
            stored.Profile
        );
    }

    /// <summary>The label and the id of a key, for the audit log.</summary>
    public async Task<string> DescribeAsync(string id)
    {
        var key = (await store.ListAsync(CancellationToken.None)).FirstOrDefault(key => key.ShortId() == id);
        return $"{key?.Label} {id}".Trim();
    }

    /// <summary>Removes a key and ends its sessions, in all processes at once; or the problem that keeps it.</summary>
    public async Task<Problem?> RemoveAsync(string id, CancellationToken cancellation)
    {
        if (id == ConfiguredKeyId && keys.HasConfiguredKey)
            return Conflict("This key is from the settings: remove or change Ingestion:ApiKey and start again.")
                .WithCode("key.configured");
        if ((await store.ListAsync(cancellation)).FirstOrDefault(key => key.ShortId() == id) is not { } key)
            return new Problem(
                $"There is no key {PlainText.Truncate(id, 40)}. GET /api/keys lists them all.",
                StatusCodes.Status404NotFound
            ).WithCode("notFound");
        if (!await store.RemoveAsync(key.Hash, evenTheLast: keys.HasConfiguredKey, cancellation))
            return Conflict(
                    "This is the last key with the scope operate, which creates keys: make another first, or set "
                        + "Ingestion:ApiKey."
                )
                .WithCode("key.last");
        await sessions.RemoveOfKeyAsync(key.Hash, cancellation);
        Log.Removed(logger, id, key.Label);
        return null;
    }

    private static IReadOnlyList<string> ToList(string? scopes) => scopes?.Split(' ') ?? KeyScope.All;

    private static Problem Conflict(string detail) => new(detail, StatusCodes.Status409Conflict);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Added the key {Id} ({Label})")]
        public static partial void Added(ILogger logger, string id, string? label);

        [LoggerMessage(Level = LogLevel.Information, Message = "Removed the key {Id} ({Label}) and ended its sessions")]
        public static partial void Removed(ILogger logger, string id, string? label);
    }
}
