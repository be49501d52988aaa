using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Lives;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoArticleLifeTests : ArticleLifeTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();

    public MongoArticleLifeTests(ITestOutputHelper output)
        : base(output) => Store = new MongoArticleStore(temporary.Database);

    internal override IArticleStore Store { get; }

    [Fact]
    public Task Everybody_gets_what_the_model_says_in_the_first_fifteen_lives() => PlayLivesAsync(15);

    [Fact, Trait("duration", "long")]
    public Task Everybody_gets_what_the_model_says_after_each_step_of_random_lives() => PlayLivesAsync(Lives);

    protected override string CreateMongoConnection() => temporary.CreateConnection();

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
