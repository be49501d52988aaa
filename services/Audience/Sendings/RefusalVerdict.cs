namespace Broadsheet.Audience.Sendings;

/// <summary>The things that can be done about a mail that the relay did not take.</summary>
internal enum RefusalVerdict
{
    /// <summary>The relay takes nobody's mail. This one goes when the sending goes on.</summary>
    RelayFault,

    /// <summary>It is too early to tell, so the mail is tried again later.</summary>
    Undecided,

    /// <summary>The relay objects to this reader only. A second attempt makes sure.</summary>
    SingledOut,
    Final,
}
