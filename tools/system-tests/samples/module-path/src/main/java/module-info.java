module sample {
    requires synod.embedded;

    opens sample to synod.client;
}
