namespace Broadsheet.Publication.Addresses;

/// <summary>Names a former address that the site is to forget.</summary>
/// <param name="Url">Scheme and host, such as <c>https://old.example</c>.</param>
internal sealed record ForgetRequest(string? Url);
