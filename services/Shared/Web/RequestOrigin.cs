using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// Prevents cross-site request forgery by Fetch Metadata. Browsers send that only over HTTPS and to localhost, and
/// Origin everywhere. Unlike a token, neither expires in a page that stays open for days.
/// </summary>
public static class RequestOrigin
{
    public static bool IsSafeOrSameOrigin(HttpRequest request) =>
        HttpMethods.IsGet(request.Method)
        || (
            request.Headers["Sec-Fetch-Site"] is [{ } site]
                ? site == "same-origin"
                : request.Headers.Origin == $"{request.Scheme}://{request.Host}"
        );
}
