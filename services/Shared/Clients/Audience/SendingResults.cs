namespace Broadsheet.Clients.Audience;

/// <summary>A sending, and a page of the readers who may lack its mail.</summary>
/// <param name="Sending">Its state and counts.</param>
/// <param name="Suppressed">Number of readers whom its bounces have suppressed.</param>
/// <param name="Failures">
/// The mails on this page that did not arrive, or may not have. It is empty 30 days after the sending has ended.
/// </param>
/// <param name="Next">The value of <c>after</c> for the next page; absent on the last.</param>
public sealed record SendingResults(
    SendingReport Sending,
    long Suppressed,
    IReadOnlyList<FailedMail> Failures,
    string? Next
);
