using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.People;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Broadsheet.Api.Retries;

/// <summary>
/// Lets each <c>POST</c> of a group honour <c>Idempotency-Key</c>. An attempt that was interrupted is run again, so a
/// handler must take the id of what it creates from <see cref="CreateId"/>, or be harmless to repeat in another way, or
/// declare <see cref="RunsAtMostOnce"/>.
/// </summary>
public static class Idempotency
{
    public const string Header = "Idempotency-Key";
    public const string ReplayHeader = "Idempotent-Replayed";

    /// <summary>Adds the records of keys to a service's database. Services in one process share the first's.</summary>
    internal static void AddIdempotency(this IServiceCollection services, string service)
    {
        if (!services.Any(known => known.ServiceType == typeof(IdempotencyStore)))
        {
            IdempotencyStore.Add(services, service);
            services.TryAddSingleton<IdempotentRequests>();
            services.AddJob<IdempotencyStore>(
                new("idempotency-expiry", TimeSpan.FromHours(1))
                {
                    FirstPause = TimeSpan.FromMinutes(5),
                    ExclusiveIn = service,
                },
                (store, stopping) => store.RemoveExpiredAsync(stopping)
            );
        }
        services.AddKeyedSingleton<ModuleEraser, ResponseEraser>(service);
        services.AddSingleton(provider => new PersonalDataPart(
            service,
            StoredResponse.Schema.Name,
            (_, _) => Task.FromResult<List<object>>([]),
            (erasure, cancellation) =>
                provider
                    .GetRequiredService<IdempotencyStore>()
                    .RemoveResponsesAsync(erasure.IsRepeated ? erasure.Time : null, cancellation)
        ));
    }

    /// <summary>Applies the convention. Call it before <see cref="ApiConventions.ApplyConventions"/>.</summary>
    /// <param name="group">The endpoints.</param>
    /// <param name="identify">Names the client of a request that has passed the check of its key.</param>
    public static RouteGroupBuilder HonourIdempotencyKeys(
        this RouteGroupBuilder group,
        Func<HttpContext, IdempotentCaller> identify
    )
    {
        group.WrapDescribed(endpoint =>
        {
            var handler = endpoint.RequestDelegate!;
            var applies = Applies([.. endpoint.Metadata]);
            return context => context.Request.Headers.ContainsKey(Header) ? RunAsync(context) : handler(context);

            Task RunAsync(HttpContext context)
            {
                if (applies && context.Request.Headers[Header] != "")
                    return context
                        .RequestServices.GetRequiredService<IdempotentRequests>()
                        .RunAsync(context, identify(context), handler);
                // A request that only reads may be repeated anyway.
                var onlyReads =
                    HttpMethods.IsGet(context.Request.Method) || endpoint.Metadata.OfType<ReadOnlyPost>().Any();
                var ignored = onlyReads ? null : UnknownFields.NoteInHeader(context, [Header]);
                return ignored?.WriteAsync(context) ?? handler(context);
            }
        });
        return group;
    }

    /// <summary>Whether an endpoint with this metadata honours the header.</summary>
    public static bool Applies(IReadOnlyList<object> metadata) =>
        metadata.OfType<IHttpMethodMetadata>().Any(methods => methods.HttpMethods.Contains(HttpMethods.Post))
        && !metadata.OfType<ReadOnlyPost>().Any();

    /// <summary>Declares a <c>POST</c> that only reads, so that each repetition gets a fresh response.</summary>
    public static T ChangesNothing<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new ReadOnlyPost());

    /// <summary>Declares that an interrupted attempt must not be run again. Its repetitions get 409.</summary>
    public static T RunsAtMostOnce<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new AtMostOnce());

    /// <summary>Declares that the response gives a secret. It is not stored, so a repetition gets 409.</summary>
    public static T ReturnsSecret<T>(this T endpoint)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new SecretResponse(Field: null));

    /// <summary>Declares an optional field with a secret, which a stored response leaves out.</summary>
    public static T MayReturnSecret<T>(this T endpoint, string field)
        where T : IEndpointConventionBuilder => endpoint.WithMetadata(new SecretResponse(field));

    /// <summary>32 random hexadecimal digits, which are the same for each attempt with one key.</summary>
    public static string CreateId(HttpContext context) => FindId(context) ?? IdempotencyRecord.CreateRandomId();

    /// <summary>The same, but null for a request without a key.</summary>
    public static string? FindId(HttpContext context) => context.Features.Get<IdempotencyRecord>()?.CreationId;

    /// <summary>
    /// Gives the repetitions of this request another body, which leaves out what may be held back later.
    /// </summary>
    public static void ReplayAs(HttpContext context, object body) => context.Features.Set(new ReplayBody(body));

    internal sealed record ReplayBody(object Value);

    internal sealed record AtMostOnce;

    internal sealed record SecretResponse(string? Field);

    private sealed record ReadOnlyPost;
}
