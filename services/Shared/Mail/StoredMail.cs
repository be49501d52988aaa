namespace Broadsheet.Mail;

/// <summary>A message of the <see cref="MailFolder"/>.</summary>
/// <param name="Name">Name of its file.</param>
/// <param name="To">Address of the recipient.</param>
/// <param name="Subject">Its subject.</param>
/// <param name="Date">Time at which it was written.</param>
/// <param name="Text">The plain text part.</param>
/// <param name="Html">The HTML part; null if it has none.</param>
public sealed record StoredMail(string Name, string To, string Subject, DateTimeOffset Date, string Text, string? Html);
