using System.Security.Cryptography;
using Broadsheet.Api.Retries;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.People.Sessions;

/// <summary>
/// Ties the stored pages of forms to their browser until it signs out. The session cannot do that, because the steps
/// of signing in have none.
/// </summary>
internal static class ResultCookie
{
    private const string Name = "newsroom-results";

    public static void UseResultCookie(this IApplicationBuilder app) => app.UseFormResults(GetOrCreate, ShowExpired);

    public static void Delete(HttpContext context) =>
        context.Response.Cookies.Delete(Name, SessionManager.CreateCookieOptions(context, null));

    private static string GetOrCreate(HttpContext context)
    {
        if (context.Request.Cookies[Name] is { } known)
            return known;
        var created = RandomNumberGenerator.GetHexString(32);
        context.Response.Cookies.Append(Name, created, SessionManager.CreateCookieOptions(context, null));
        return created;
    }

    private static IResult ShowExpired(HttpContext context)
    {
        var text = context.RequestServices.GetRequiredService<UiText>();
        return PageResults.Render<ErrorPage>(
            new { Title = text["error.resultTitle"], Message = text["error.resultExpired"] },
            StatusCodes.Status410Gone
        );
    }
}
