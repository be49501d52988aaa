using System.Globalization;
using Broadsheet.Commands.Backup;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>Judges the facts about a site: each trouble in one sentence, with a remedy. Reads nothing itself.</summary>
internal static class TroubleFinder
{
    internal const double MaxClockDifference = 30;
    private const int MaxNames = 3;
    private static readonly TimeSpan CertificateNotice = TimeSpan.FromDays(14);
    private static readonly TimeSpan OldestBackup = TimeSpan.FromHours(26);
    private static readonly TimeSpan LongestDelivery = TimeSpan.FromMinutes(2);

    /// <summary>All troubles, those that keep the site from answering first.</summary>
    public static IReadOnlyList<Trouble> FindTroubles(SiteFacts facts) =>
        [
            .. FindConnectionTroubles(facts),
            .. FindCertificateTroubles(facts),
            .. ProcessTroubleFinder.FindTroubles(facts),
            .. facts.Status is { } status ? FindSiteTroubles(facts, status) : [],
            .. facts.Status is { } whole ? SplitSiteFinder.FindTroubles(whole, facts.Gateway) : [],
            .. facts.Status is { } site ? JobReport.FindTroubles(site) : [],
            .. DiskReport.FindTroubles(facts),
            .. FindBackupTroubles(facts),
            .. FindKeyTroubles(facts),
        ];

    private static IEnumerable<Trouble> FindConnectionTroubles(SiteFacts facts)
    {
        if (facts is { ConnectionError: not null, StartFailure: { Length: > 0 } failure })
            yield return new(
                $"The site could not start: {TrimEnd(failure.ReplaceLineEndings(" "))}.",
                "Correct that, and start the site again."
            );
        else if (facts.StoppedFolder is { } folder)
            yield return new(
                $"The site with the data folder {folder} is not running.",
                "Start it, or name another site with --Data FOLDER or --to URL."
            );
        else if (facts.HostRejected)
            yield return new(
                $"The site does not serve the host name of {facts.Address}.",
                SiteClient.MisdirectedRemedy
            );
        else if (facts.ConnectionError is { } error)
            yield return new(
                $"Nothing answers at {facts.Address} ({error}).",
                "Start the site, or give its URL with --to URL. If it does not start, the last line of its "
                    + "log says why."
            );
        else if (facts.AnsweredByOther)
            yield return new(
                $"Another program answers at {facts.Address}.",
                "Stop that program, or start the site on a free port with --urls http://localhost:PORT and use --to."
            );
        else if (facts.KeyRefused)
            yield return new(
                "The site does not accept the API key, so most checks were left out.",
                "Give a valid key with --key KEY or in BROADSHEET_KEY. The first one is in the file api-key of "
                    + "the data folder."
            );
        else if (facts.TokenRefused)
            yield return new("The gateway has another service token than ingestion.", ProcessTroubleFinder.TokenRemedy);
        else if (facts is { Status: null, CertificateError: null })
            yield return new(
                facts.ApiProblem is { } problem
                    ? $"The API cannot tell the state of the site: {AsClause(problem)}."
                    : "The API does not answer, so most checks were left out.",
                "Check that the database and the service ingestion run, and look at the log of ingestion. "
                    + "Scheduled stories are held back while it is down."
            );
    }

    private static IEnumerable<Trouble> FindCertificateTroubles(SiteFacts facts)
    {
        if (facts.CertificateEnds <= facts.Now)
            yield return new(
                $"The certificate of {facts.Address.Host} ended on {FormatDay(facts.CertificateEnds.Value)}.",
                "Renew it and put the new files in place of the old ones."
            );
        else if (facts.CertificateError is { } error)
            yield return new(
                $"Browsers reject the certificate of {facts.Address.Host} ({error}).",
                "Use a certificate for this name from an authority that browsers trust, with all intermediate "
                    + "certificates."
            );
        else if (facts.CertificateEnds <= facts.Now + CertificateNotice)
            yield return new(
                $"The certificate of {facts.Address.Host} ends on {FormatDay(facts.CertificateEnds.Value)}.",
                "Renew it now, and check why it was not renewed automatically."
            );
    }

    private static IEnumerable<Trouble> FindSiteTroubles(SiteFacts facts, SiteState status)
    {
        if (Math.Abs((status.Time - facts.Now).TotalSeconds) > MaxClockDifference)
            yield return new(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The clock of the site differs by {Math.Abs((status.Time - facts.Now).TotalSeconds):0} s "
                        + $"from this machine's."
                ),
                "Synchronise both clocks, for example with chrony. Embargoes end by the clock of the site."
            );
        if (status.Version != facts.ToolVersion)
            yield return new(
                $"The site runs version {status.Version}, this command line is version {facts.ToolVersion}.",
                "Use the command line of the same release."
            );
        foreach (var trouble in FindAddressTroubles(facts, status).Concat(FindPasswordTroubles(status)))
            yield return trouble;
        foreach (var trouble in FindDeliveryTroubles(facts, status).Concat(FindSourceTroubles(status)))
            yield return trouble;
    }

    private static IEnumerable<Trouble> FindAddressTroubles(SiteFacts facts, SiteState status)
    {
        if (!Uri.TryCreate(status.Address, UriKind.Absolute, out var configured))
            yield break;
        var isAsReaders = !facts.IsInternal;
        if (isAsReaders && configured.IsLoopback && !facts.Address.IsLoopback)
            yield return new(
                $"Links and feeds name {status.Address}, but the site is reached at {facts.Address}.",
                $"Set Site__Address to {facts.Address.GetLeftPart(UriPartial.Authority)}."
            );
        else if (isAsReaders && configured.IsLoopback && configured.Port != facts.Address.Port)
            yield return new(
                $"Links and feeds name port {configured.Port}, but the site is reached at port {facts.Address.Port}.",
                $"Set Site__Address to {facts.Address.GetLeftPart(UriPartial.Authority)}."
            );
        else if (!configured.IsLoopback && configured.Scheme == "http")
            yield return new(
                $"The public URL {status.Address} has no encryption.",
                "Set up a certificate, and set Site__Address to the URL with https."
            );
    }

    private static IEnumerable<Trouble> FindPasswordTroubles(SiteState status)
    {
        if (status.HasWeakBrokerPassword)
            yield return new(
                "The password of the message broker is a default or shorter than 12 characters.",
                "Set a random one in RabbitMQ and in ConnectionStrings__RabbitMQ, for example from: openssl "
                    + "rand -hex 24"
            );
        if (status.HasOpenDatabase)
            yield return new(
                "MongoDB is used without a password.",
                "Create a user in MongoDB, and name it in ConnectionStrings__MongoDB."
            );
    }

    private static IEnumerable<Trouble> FindDeliveryTroubles(SiteFacts facts, SiteState status)
    {
        // Articles that wait for a broker, a database or Storage are no problem of their own.
        var isExplained = ProcessTroubleFinder.IsDeliveryBlocked(facts);
        if (
            !isExplained
            && status is { Waiting: > 0 and var waiting, OldestWaiting: { } oldest }
            && facts.Now - oldest > LongestDelivery
        )
            yield return new(
                $"{Output.Count(waiting, "accepted article")} did not reach the service storage yet, the oldest "
                    + $"since {Output.FormatTime(oldest)}.",
                "Look at broadsheet failed list, then at the log of the service storage."
            );
        if (!isExplained && status.Unannounced is > 0 and var unannounced)
            yield return new(
                $"{Output.Count(unannounced, "stored article")} could not be announced to search and pages.",
                "Check the message broker. The articles follow when it answers."
            );
        if (facts.StrayHits.Count > 0)
            yield return new(
                $"Search finds articles that the service storage does not have: {JoinNames(facts.StrayHits)}.",
                "If the database was lost, restore a backup. If two sites share an OpenSearch index, give each its own "
                    + "name in ConnectionStrings__OpenSearch."
            );
        if (status.FailedMessages is > 0 and var failed)
            yield return new(
                $"{Output.Count(failed, "message")} could not be handled.",
                "See the causes with broadsheet failed list, remove them, then run broadsheet failed retry --all."
            );
    }

    private static IEnumerable<Trouble> FindSourceTroubles(SiteState status)
    {
        if (status.FailingSources.Count > 0)
            yield return new(
                $"{Output.Count(status.FailingSources.Count, "source")} failed at the last poll: "
                    + $"{JoinNames(status.FailingSources)}.",
                "See the errors at /ops/sources. They are polled again automatically."
            );
        if (status.PausedSources.Count > 0)
            yield return new(
                $"{Output.Count(status.PausedSources.Count, "source")} failed too often, so polling is paused: "
                    + $"{JoinNames(status.PausedSources)}.",
                "Correct the URL at /ops/sources, then resume the source."
            );
        if (status.SourcesWithoutPolicy.Count > 0)
            yield return new(
                $"Nothing is published from {Output.Count(status.SourcesWithoutPolicy.Count, "source")} without a "
                    + $"review policy: {JoinNames(status.SourcesWithoutPolicy)}.",
                "Choose at /ops/sources, which also releases the waiting items."
            );
        if (status.SourcesWithoutHub.Count > 0)
            yield return new(
                $"{Output.Count(status.SourcesWithoutHub.Count, "source")} gets no deliveries from its hub: "
                    + $"{JoinNames(status.SourcesWithoutHub)}.",
                "See the error at /ops/sources. The news comes later meanwhile, by polling."
            );
        if (status.UnreachableMirrors.Count > 0)
            yield return new(
                $"{Output.Count(status.UnreachableMirrors.Count, "mirror")} cannot be reached: "
                    + $"{JoinNames(status.UnreachableMirrors)}.",
                "Check its DNS entry and proxy, or switch it off with PUT /api/mirrors/HOST."
            );
    }

    private static IEnumerable<Trouble> FindBackupTroubles(SiteFacts facts)
    {
        if (facts.Status?.Backup?.FindTrouble() is { } failure)
            yield return failure;
        if (facts.BackupFolder is not { } folder)
            yield break;
        if (facts.LastBackup is not { } last)
            yield return new($"There is no backup in {folder}.", $"Run broadsheet backup {folder} every day.");
        else if (facts.Now - last > OldestBackup)
            yield return new(
                $"The last backup is from {Output.FormatTime(last)}.",
                $"Run broadsheet backup {folder}, and check why the daily backup did not run."
            );
    }

    private static IEnumerable<Trouble> FindKeyTroubles(SiteFacts facts)
    {
        if (facts.OpenKeyFile is { } file)
            yield return new(
                $"Other users of this machine can read the API key in {file}.",
                $"Run chmod 600 {file}, then replace the key with broadsheet keys add and broadsheet keys remove."
            );
    }

    private static string JoinNames(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxNames)) + (names.Count > MaxNames ? " and others" : "");

    private static string FormatDay(DateTimeOffset time) => time.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    // The first sentence of a reason, to stand after a colon.
    internal static string AsClause(string reason)
    {
        var sentence = TrimEnd(reason.Split(". ")[0]);
        return
            sentence.StartsWith("It ", StringComparison.Ordinal)
            || sentence.StartsWith("The ", StringComparison.Ordinal)
            ? char.ToLowerInvariant(sentence[0]) + sentence[1..]
            : sentence;
    }

    internal static string TrimEnd(string reason) => reason.TrimEnd('.', ' ');
}
