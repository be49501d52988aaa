namespace Broadsheet.Audience.Feedback;

/// <summary>The things that a mail server or provider reports about an address.</summary>
internal enum ReportKind
{
    HardBounce,

    /// <summary>A permanent failure whose words must tell whether the address is to blame.</summary>
    Failure,
    Complaint,

    /// <summary>The reader has used the provider's own link.</summary>
    Unsubscription,
}
