using System.Globalization;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Web;

/// <summary>Versions as entity tags (RFC 9110, section 8.8.3): version 5 is <c>"5"</c>.</summary>
public static class EntityVersion
{
    /// <summary>The entity tag of a version.</summary>
    public static string ToTag(int version) => string.Create(CultureInfo.InvariantCulture, $"\"{version}\"");

    /// <summary>
    /// The version that <c>If-Match</c> names; 0 if there is no such header or it is <c>*</c>, which any version
    /// matches. Null if it cannot be read.
    /// </summary>
    public static int? Parse(StringValues ifMatch) =>
        ifMatch.ToString() is var value && value is "" or "*" ? 0
        : int.TryParse(Unquote(value), NumberStyles.None, CultureInfo.InvariantCulture, out var version) && version > 0
            ? version
        : null;

    /// <summary>The text of an entity tag. A proxy that compresses a response marks its tag as weak.</summary>
    public static string Unquote(string tag) =>
        (tag.StartsWith("W/", StringComparison.Ordinal) ? tag[2..] : tag).Trim('"');

    /// <summary>The problem of a header that cannot be read.</summary>
    public static Problem Unreadable { get; } = new("If-Match: send the ETag as it was read, for example \"5\".");

    /// <summary>The problem of a precondition that the endpoint would not evaluate (RFC 9110, section 13.1).</summary>
    public static Problem DescribeUnevaluated(string header) =>
        new($"{header}: this request cannot check this condition, so nothing was changed. Leave the header out.")
        {
            Code = RequestFields.ProblemCode,
            Field = header,
        };

    /// <summary>
    /// The problem of <c>If-Match: *</c> on an article that does not exist; null without that header.
    /// </summary>
    public static Problem? CheckPresent(HttpRequest request) =>
        request.Headers.IfMatch == "*"
            ? new Problem("The article does not exist. Leave If-Match out to create it.", 412)
            : null;

    /// <summary>The problem of <c>If-None-Match: *</c> on an article that exists; null without that header.</summary>
    public static Problem? CheckAbsent(HttpRequest request) =>
        request.Headers.IfNoneMatch == "*"
            ? new Problem("The article exists already. Use another guid, or leave If-None-Match out.", 412)
            : null;
}
